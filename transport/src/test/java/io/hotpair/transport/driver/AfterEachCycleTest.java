package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

class AfterEachCycleTest {
  private final List<String> calls = new ArrayList<>();

  @Test
  void shouldCountTheTasksWorkBeforeTheThreadIdles() {
    IdleStrategy idle =
        new IdleStrategy() {
          @Override
          public void idle(int workCount) {
            calls.add("work " + workCount);
          }

          @Override
          public void idle() {
            calls.add("idle");
          }

          @Override
          public void reset() {
            calls.add("reset");
          }
        };
    IdleStrategy wrapped = new AfterEachCycle(idle, () -> 1);

    wrapped.idle();
    wrapped.idle(2);
    wrapped.reset();

    assertEquals(List.of("work 1", "work 3", "reset"), calls);
  }
}
