package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Timers fire on time, even if a host's clock is wrong. */
class ReplicatedTimeTest {
  private static final long MS = 1_000_000;
  private static final long HOUR_NS = 3_600_000 * MS;

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldAdvanceWhileTheHostClockIsBehind() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.offer(5, 1, ScriptedService.operation(8, 10 * MS));
      primary.pass(LonePrimary.TURN_NS);
      primary.hostNs -= HOUR_NS;
      primary.pass(8 * MS);
      assertEquals(0, service.count("timer"));
      primary.pass(8 * MS);
      assertEquals(1, service.count("timer"));
      primary.offer(5, 2, ScriptedService.operation(8, 10 * MS));
      primary.pass(LonePrimary.TURN_NS);
    }
    ScriptedService again = new ScriptedService();
    try (LonePrimary restarted = new LonePrimary(directory, again)) {
      restarted.hostNs -= HOUR_NS;
      restarted.pass(8 * MS);
      assertEquals(1, again.count("timer"));
      restarted.pass(8 * MS);
      assertEquals(2, again.count("timer"));
    }
  }

  @Test
  void shouldConvergeToTheHostClock() {
    long[] hostNs = {HOUR_NS};
    ReplicatedClock clock = new ReplicatedClock(() -> hostNs[0], 0);
    clock.onRecord(2 * HOUR_NS);
    long before = 0;
    for (long nowNs = 0; nowNs <= 17 * HOUR_NS; nowNs += HOUR_NS / 4) {
      hostNs[0] = HOUR_NS + nowNs;
      clock.onTime(nowNs);
      long time = clock.time();
      assertTrue(time > before, "it never stands still");
      before = time;
    }
    assertEquals(hostNs[0], before);
  }

  @Test
  void shouldNotFireAPostponedTimerAtItsOldDeadline() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.offer(5, 1, ScriptedService.operation(8, 10 * MS));
      primary.pass(9 * MS);
      primary.hostNs += 2 * MS;
      // The timer has expired, but is sequenced after the operation that postpones it.
      primary.offer(5, 2, ScriptedService.operation(8, HOUR_NS));
      primary.node.apply();
      primary.pass(LonePrimary.TURN_NS);
      primary.pass(HOUR_NS - MS);
      assertEquals(0, service.count("timer"), service.told.toString());
      primary.pass(2 * MS);
      assertEquals(1, service.count("timer"), service.told.toString());
    }
  }

  @Test
  void shouldNotRunAheadAfterAPauseInsideADutyCycle() {
    long[] hostNs = {HOUR_NS};
    ReplicatedClock clock = new ReplicatedClock(() -> hostNs[0], 0);
    for (int cycle = 0; cycle < 4; cycle++) {
      clock.onTime(hostNs[0] - HOUR_NS);
      assertEquals(hostNs[0], clock.time());
      hostNs[0] += 100 * MS;
      clock.onRecord(cycle % 2 == 0 ? clock.time() : hostNs[0]); // its own, or another primary's
    }
  }
}
