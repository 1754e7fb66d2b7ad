package io.hotpair.engine.internal.duty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WakingPortsTest {
  private static final long START_NS = -5;

  private final List<String> told = new ArrayList<>();
  private final WakingPorts ports =
      new WakingPorts((port, isWaking) -> told.add(port + " " + isWaking), 7, 8);

  @Test
  void shouldWakeAtOnceAndForAWhileAfterwards() {
    ports.onDuty(true, START_NS);
    ports.onDuty(false, START_NS + TimeUnit.MILLISECONDS.toNanos(999));
    assertEquals(List.of(), told);

    ports.onDuty(false, START_NS + TimeUnit.SECONDS.toNanos(1));
    ports.onDuty(false, START_NS + TimeUnit.SECONDS.toNanos(2));
    assertEquals(List.of("7 false", "8 false"), told);

    ports.onDuty(true, START_NS + TimeUnit.SECONDS.toNanos(3));
    assertEquals(List.of("7 false", "8 false", "7 true", "8 true"), told);
  }
}
