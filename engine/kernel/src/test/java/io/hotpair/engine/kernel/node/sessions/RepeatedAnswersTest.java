package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatedAnswersTest {
  @Test
  void shouldSendBackPressuredRepeatsWithoutBeingAskedAgain(@TempDir Path directory) {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      primary.open(5);
      for (long number : new long[] {1, 2, 3}) {
        offer(primary, number);
      }
      primary.sent.clear();

      offer(primary, 1);
      primary.areClientsFull = true;
      offer(primary, 2);
      offer(primary, 3);
      primary.areClientsFull = false;
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("REPEAT 5.1", "OK 5.2", "OK 5.3"), primary.sent);

      primary.sent.clear();
      primary.areClientsFull = true;
      offer(primary, 3);
      primary.areClientsFull = false;
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("OK 5.3"), primary.sent, "a backlog of one answer");
    }
  }

  private static void offer(LonePrimary primary, long number) {
    primary.offer(5, number, ScriptedService.operation(8, 0));
    primary.pass(LonePrimary.TURN_NS);
  }
}
