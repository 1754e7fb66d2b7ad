package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Timers are tested in {@link ReplicatedTimeTest}. */
class ApplyStageTest {
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldApplyAnOperationOnceHoweverOftenItIsOffered() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      for (int i = 0; i < 3; i++) {
        primary.offer(5, 1, OPERATION);
        primary.pass(LonePrimary.TURN_NS);
      }
      assertEquals(List.of("open 5", "operation 5.1"), service.told);
      assertEquals(
          List.of("SESSION_OPENED 5.0", "OK 5.1", "REPEAT 5.1", "REPEAT 5.1"), primary.sent);
    }
  }

  @Test
  void shouldTransmitAnswersInTheTurnThatAppliesThem() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.offer(5, 1, OPERATION);
      primary.pass(LonePrimary.TURN_NS);

      assertEquals(List.of("SESSION_OPENED 5.0", "OK 5.1"), primary.transmitted);
    }
  }
}
