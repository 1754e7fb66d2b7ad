package io.hotpair.engine.operator.inspect;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.replay.JournalMaker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tools on a journal whose link delivers outputs 1 and 2, moves back, and delivers 1. */
class MovedLinkTest {
  private static final long LINK = LinkSession.idOf("risk.orders");

  @TempDir private Path temp;
  private Path journal;

  @BeforeEach
  void writeJournal() {
    journal = write("journal", new LinkMove(2, 0, 0, 0xab));
  }

  private Path write(String name, LinkMove move) {
    try (JournalMaker maker = JournalMaker.open(temp.resolve(name), 0)) {
      maker.epoch().rules(ReplicatedState.RULES, new OrderBookService().rulesVersion());
      maker.session(LINK);
      deliver(maker, 1);
      deliver(maker, 2);
      maker.linkMove(LINK, move);
      deliver(maker, 1);
    }
    return temp.resolve(name);
  }

  private static void deliver(JournalMaker maker, long number) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    int length = new OrderCommands().cancelOrder(bytes, 0, number);
    maker.operation(LINK, number, bytes, length + LinkSession.EPOCH_LENGTH);
  }

  @Test
  void shouldDumpTheMove() {
    assertEquals(
        "6 e1 2026-01-01T00:00:00.006Z LINK_MOVE session "
            + LINK
            + " #0 {\"formerNumber\":2,\"outputEpoch\":0,\"sourceCluster\":\"00000000000000ab\"}",
        ToolRun.fine("dump", journal, "--from", 6, "--to", 6).strip());
  }

  @Test
  void shouldReplayARepeatedNumberAsANewOperation() {
    String replayed = ToolRun.fine("replay", journal, "--of-session=" + LINK);
    assertContains(replayed, "7 2026-01-01T00:00:00.007Z #1 ");
    assertFalse(replayed.contains("repeat") || replayed.contains("ignored"), replayed);
    assertEquals(1, Records.lastNumbers(journal).get(LINK));
  }

  @Test
  void shouldVerifyCountAndExportTheMove() throws IOException {
    ToolRun.fine("verify", journal);
    assertContains(ToolRun.fine("stat", journal), "LINK_MOVE");
    Path file = temp.resolve("records.csv");
    ToolRun.fine("export", journal, "--format", "csv", "--out", file);
    assertContains(Files.readString(file), ",LINK_MOVE," + LINK + ",0,");
  }

  @Test
  void shouldCompareJournalsAndBuildsAcrossTheMove() {
    ToolRun diff = ToolRun.of("diff", journal, write("other", new LinkMove(2, 1, 1, 0xab)));
    assertContains(diff.out(), "record 6 differs", "LINK_MOVE");
    CommandRun shadow =
        CommandRun.of(List.of("shadow", "--from=" + journal), "--service=orderbook");
    assertContains(shadow.out(), "up to record 7: nothing differs");
  }
}
