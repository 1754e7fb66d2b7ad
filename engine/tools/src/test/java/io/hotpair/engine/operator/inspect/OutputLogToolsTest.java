package io.hotpair.engine.operator.inspect;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the journal tools on an output log. */
class OutputLogToolsTest {
  private static final long OWNER = 9;

  @TempDir private Path directory;
  private Path outputs;

  /**
   * Writes a journal in which another session trades against an owner's order, once in each of two
   * epochs.
   */
  @BeforeEach
  void write() {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    try (JournalMaker maker = JournalMaker.open(directory, 0)) {
      maker.epoch().rules(3, 2).session(7).session(8);
      int length =
          new OrderCommands().newOrder(bytes, 0, OWNER, 4, 11, Side.SELL, OrderType.LIMIT, 100, 6);
      maker.operation(7, 1, bytes, length);
      Journals.order(maker, 8, 1, 4, 12, Side.BUY, 100, 1);
      maker.epoch();
      Journals.order(maker, 8, 2, 4, 13, Side.BUY, 100, 2);
    }
    outputs = OutputLogMaker.beside(directory);
  }

  private List<String> dump(Object... options) {
    Object[] arguments = new Object[options.length + 2];
    arguments[0] = "dump";
    arguments[1] = outputs;
    System.arraycopy(options, 0, arguments, 2, options.length);
    return ToolRun.fine(arguments).lines().toList();
  }

  @Test
  void shouldShowOutputsWithTheirDestinations() {
    List<String> trades = dump("--stream", "trades");
    assertEquals(2, trades.size());
    assertTrue(
        trades
            .get(1)
            .matches(
                "\\d+ e2 2026-01-01T00:00:00.008Z OUTPUT #2 \\{\"stream\":\"trades\",\"madeBy\":8,"
                    + "\"previousEpoch\":1,\"output\":\\{\"output\":\"trade\",\"symbol\":4,"
                    + "\"price\":100,\"quantity\":2,\"maker\":11,\"taker\":13,"
                    + "\"takerSide\":\"BUY\"}}"),
        trades.get(1));
    List<String> told = dump("--owner", OWNER, "--number", 2, "--format", "json");
    assertEquals(1, told.size());
    assertContains(told.get(0), "\"owner\":9,\"madeBy\":8", "\"event\":\"FILLED\"");
    assertEquals(3, dump("--stream", "executions").size());
    assertEquals(2, dump("--stream", "executions", "--number", "2-9").size());
    assertTrue(dump("--service", "kv", "--session", -1).get(0).contains("\"stream\":\"1\""));
  }

  @Test
  void shouldListVerifyCountAndExport() throws IOException {
    long count = dump().size();
    assertTrue(ToolRun.fine("ls", directory).contains("in " + outputs));
    assertEquals(2, ToolRun.fine("ls", outputs).lines().count());
    String verified = ToolRun.fine("verify", outputs);
    assertTrue(verified.startsWith("intact: " + count + " records"), verified);
    assertContains(verified, " 2 epochs");
    String statistics = ToolRun.fine("stat", outputs);
    assertContains(statistics, "owner     9 ", "stream    1 ");
    Path file = directory.resolve("trades.csv");
    ToolRun.fine("export", outputs, "--stream", "trades", "--format", "csv", "--out", file);
    assertEquals(3, Files.readAllLines(file).size());
  }

  @Test
  void shouldFindOutputsFromTheNodesDirectory() throws IOException {
    assertEquals(
        String.join("\n", dump("--stream", "trades")) + "\n",
        ToolRun.fine("dump", directory, "--stream", "trades"));
    assertEquals(2, ToolRun.fine("dump", directory, "--stream", 1).lines().count());
    String verified = ToolRun.fine("verify", directory);
    assertContains(verified, "\noutputs intact: " + dump().size() + " records");
    ToolRun.damage(outputs, 8);
    ToolRun.failing(1, List.of("outputs DAMAGED after "), "verify", directory);
  }

  @Test
  void shouldNotDecodeAnotherServicesOutputsAsTheOrderBooks() {
    Path other = directory.resolve("other");
    UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    writer.encode(record, 0, RecordKind.OUTPUT, -1, 1, OutputEncoder.BLOCK_LENGTH + 2);
    record.putShort(writer.length() - 2, (short) 0x0101);
    writer.stamp(1, 1, JournalMaker.START_NS).seal();
    try (JournalMaker maker = JournalMaker.open(other, 0)) {
      maker.journal().append(record, 0, writer.length());
    }
    String shown = ToolRun.fine("dump", other);
    assertContains(shown, "{\"stream\":\"1\"", "\"output\":{\"hex\":\"0101\"}");
    ToolRun.failing(
        2, List.of("--stream trades", "--service"), "dump", other, "--stream", "trades");
  }

  @Test
  void shouldFindANumberThatIsMissing() {
    UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    long sequence = dump().size() + 1;
    writer.encode(record, 0, RecordKind.OUTPUT, OWNER, 4, OutputEncoder.BLOCK_LENGTH);
    writer.stamp(2, sequence, JournalMaker.START_NS).seal();
    try (JournalMaker maker = JournalMaker.open(outputs, 0)) {
      maker.journal().append(record, 0, writer.length());
    }
    ToolRun.failing(
        1,
        List.of("record " + sequence, "is output 4", "previous output of its stream is 2"),
        "verify",
        outputs);
  }

  @Test
  void shouldRejectInvalidArguments() {
    ToolRun.failing(2, List.of("--stream prices", "trades"), "dump", outputs, "--stream", "prices");
    ToolRun.failing(2, List.of("--number 3-"), "dump", outputs, "--number", "3-");
  }
}
