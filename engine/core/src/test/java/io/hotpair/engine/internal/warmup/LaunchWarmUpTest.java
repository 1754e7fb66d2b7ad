package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.segment.SegmentQueues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaunchWarmUpTest {
  @TempDir private Path directory;

  @Test
  void shouldAnswerEachOperationAndLogItsOutput() {
    try (NodeWarmUp nodes =
        new NodeWarmUp(
            directory.resolve("nodes"),
            Durability.FORCED,
            new HostClocks(0),
            new QuietEvents(),
            () -> {},
            SegmentQueues.MAX_RECORDS)) {
      assertEquals(LaunchWarmUp.OPERATIONS, nodes.trade(LaunchWarmUp.OPERATIONS, () -> false));

      assertEquals(
          LaunchWarmUp.OPERATIONS,
          JournalReader.open(directory.resolve("nodes/outputs")).lastSequence());
    }
  }

  @Test
  void shouldEndEarlyAndLeaveNoFilesIfTheLaunchIsOver() throws IOException {
    Path stage = directory.resolve("rehearsal");

    String events = eventsOf(stage);

    assertTrue(events.contains("\"primed\""), events);
    assertFalse(Files.exists(stage));
  }

  @Test
  void shouldNotFailTheLaunchIfItCannotWrite() throws IOException {
    assertEquals("", eventsOf(Files.createFile(directory.resolve("file")).resolve("rehearsal")));
  }

  private String eventsOf(Path stage) throws IOException {
    Path events = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(events, "node-0")) {
      LaunchWarmUp.start(stage, Durability.FORCED, log).close();
    }
    return Files.readString(events);
  }
}
