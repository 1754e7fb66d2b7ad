package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayFeedTest {
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  /** More than the ring has room for. */
  private static final int MANY = 3000;

  @TempDir private Path directory;

  @Test
  void shouldReplayTheWholeJournalBeforeANewOperation() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      primary.open(5);
      for (long i = 1; i <= MANY; i++) {
        primary.offer(5, i, OPERATION);
        primary.pass(LonePrimary.TURN_NS);
      }
    }
    ScriptedService again = new ScriptedService();
    try (LonePrimary restarted = new LonePrimary(directory, again)) {
      for (int i = 0; i < 10; i++) {
        restarted.offer(5, MANY + 1, OPERATION);
        restarted.pass(LonePrimary.TURN_NS);
      }
    }
    List<String> operations =
        LongStream.rangeClosed(1, MANY + 1).mapToObj(i -> "operation 5." + i).toList();
    assertEquals(operations, again.told.subList(1, again.told.size()));
  }
}
