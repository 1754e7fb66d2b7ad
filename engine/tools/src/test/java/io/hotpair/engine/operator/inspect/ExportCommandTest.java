package io.hotpair.engine.operator.inspect;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.replay.JournalMaker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportCommandTest {
  @TempDir Path temp;

  @Test
  void shouldWriteCsv() throws IOException {
    Path directory = Journals.small(temp.resolve("journal"));
    Path file = temp.resolve("out.csv");
    String text = ToolRun.fine("export", directory, "--format", "csv", "--out", file);
    assertEquals("10 records in " + file + "\n", text);
    List<String> lines = Files.readAllLines(file);
    assertEquals(11, lines.size());
    assertEquals(
        "sequence,epoch,timestampNs,time,kind,session,clientSequence,length,payload,"
            + "sessionName,clientKey",
        lines.get(0));
    assertEquals(
        "6,1,1767225600006000000,2026-01-01T00:00:00.006Z,OPERATION,7,2,16,"
            + "\"{\"\"op\"\":\"\"cancel\"\",\"\"id\"\":11}\",,",
        lines.get(6));
    assertTrue(lines.get(10).endsWith("SESSION_CLOSE,7,0,0,,,"), lines.get(10));
  }

  @Test
  void shouldWriteTheJsonLinesThatDumpPrints() throws IOException {
    Path directory = Journals.small(temp.resolve("journal"));
    Path file = temp.resolve("out.jsonl");
    ToolRun.fine(
        "export", directory, "--format", "jsonl", "--out", file, "--session", 7, "--from", 3);
    assertEquals(
        ToolRun.fine("dump", directory, "--format", "json", "--session", 7, "--from", 3),
        Files.readString(file));
  }

  @Test
  void shouldWriteOperationsThatCanBePlayed() throws IOException {
    Path directory = Journals.small(temp.resolve("journal"));
    Path file = temp.resolve("operations");
    String text = ToolRun.fine("export", directory, "--format", "operations", "--out", file);
    List<String> exported = new ArrayList<>();
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
    try (OperationSource source =
        FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, Long.MAX_VALUE)) {
      while (exported.size() < 2 || !exported.get(0).equals(exported.get(exported.size() - 1))) {
        StringBuilder json = new StringBuilder();
        new OrderBookCodec().describeOperation(buffer, 0, source.next(buffer, 0), json);
        exported.add(json.toString());
      }
    }
    exported.remove(exported.size() - 1); // The source has wrapped around to the first operation.
    assertEquals(exported.size() + " operations in " + file + "\n", text);
    List<String> dumped =
        ToolRun.fine("dump", directory)
            .lines()
            .filter(line -> line.contains(" OPERATION "))
            .map(line -> line.substring(line.indexOf('{')))
            .toList();
    assertEquals(dumped, exported);
  }

  @Test
  void shouldOmitTheLinkTrailerOfAnOperation() throws IOException {
    Path directory = temp.resolve("journal");
    try (JournalMaker maker = JournalMaker.open(directory, 0)) {
      UnsafeBuffer bytes = new UnsafeBuffer(new byte[3 + LinkSession.EPOCH_LENGTH]);
      bytes.putStringWithoutLengthAscii(0, "abc");
      maker.epoch();
      maker.operation(LinkSession.idOf("risk.orders"), 1, bytes, bytes.capacity());
    }
    Path file = temp.resolve("operations");
    ToolRun.fine("export", directory, "--format", "operations", "--out", file);
    assertArrayEquals(new byte[] {0, 0, 0, 3, 'a', 'b', 'c'}, Files.readAllBytes(file));
  }

  @Test
  void shouldReplaceAFileOnlyWhenTold() throws IOException {
    Path directory = Journals.small(temp.resolve("journal"));
    Path file = Files.writeString(temp.resolve("out"), "precious");
    ToolRun.failing(1, List.of("exists"), "export", directory, "--format", "csv", "--out", file);
    assertEquals("precious", Files.readString(file));
    ToolRun.fine("export", directory, "--format", "csv", "--out", file, "--overwrite");
    assertEquals(11, Files.readAllLines(file).size());
  }

  @Test
  void shouldFailWhenTheJournalIsDamaged() throws IOException {
    Path directory = Journals.generated(temp.resolve("journal"), 1, 300, Long.MAX_VALUE);
    ToolRun.damage(directory, 50);
    Path file = temp.resolve("out");
    ToolRun.failing(
        1, List.of("record 50 in segment"), "export", directory, "--format", "csv", "--out", file);
    assertEquals(1 + 49, Files.readAllLines(file).size());
  }
}
