package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.Topology;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.junit.jupiter.api.Test;

/** Tests the time used for records when a host's clock is wrong or is stepped. */
final class HostClocksTest {
  private static final long TOLERANCE_NS = 10_000_000;
  private static final long MS = 1_000_000;
  private static final long HOUR_NS = 3_600_000 * MS;
  private static final long MONTH_NS = 30 * 24 * HOUR_NS;
  private static final int PEER = 1;
  private static final int WATCHDOG = Topology.WATCHDOG_ID;

  private long trueNs = 1_767_225_600_000_000_000L;
  private long ownAheadNs;
  private final HostClocks clocks = clocks(0);

  /** Returns the clocks of a node whose own clock is wrong from the start. */
  private HostClocks clocks(long aheadNs) {
    ownAheadNs = aheadNs;
    return new HostClocks(0, () -> trueNs + ownAheadNs, () -> trueNs - 5 * MONTH_NS);
  }

  /** Advances time and reads the host clock, as a heartbeat does. */
  private void pass(HostClocks of, long ns) {
    trueNs += ns;
    of.hostTimeNs();
  }

  private long aheadNs(HostClocks of) {
    return of.nanoTime() - trueNs;
  }

  @Test
  void shouldReturnTheSystemTime() {
    HostClocks system = new HostClocks(0);
    for (int i = 0; i < 1_000; i++) {
      long before = SystemEpochNanoClock.INSTANCE.nanoTime();
      long told = system.nanoTime();
      long after = SystemEpochNanoClock.INSTANCE.nanoTime();
      assertTrue(
          told >= before - TOLERANCE_NS && told <= after + TOLERANCE_NS,
          told + " is not within " + before + " to " + after);
    }
  }

  @Test
  void shouldUseItsOwnClockWhenOthersDifferLittle() {
    clocks.onHeard(PEER, trueNs - 300 * MS);
    clocks.onHeard(WATCHDOG, trueNs + 1_000 * MS); // It is smearing a leap second.
    pass(clocks, HOUR_NS);
    assertEquals(0, aheadNs(clocks));
    ownAheadNs = 7 * MS;
    pass(clocks, 100 * MS);
    assertEquals(7 * MS, aheadNs(clocks));
  }

  @Test
  void shouldNotBelieveAClockThatIsAMonthAhead() {
    HostClocks ahead = clocks(MONTH_NS);
    ahead.onHeard(WATCHDOG, trueNs);
    assertEquals(0, aheadNs(ahead), "before the first record");
    ahead.onHeard(PEER, trueNs - MS);
    assertEquals(0, aheadNs(ahead));
    // The peer dies, and then the watchdog.
    ahead.onHeard(WATCHDOG, trueNs);
    pass(ahead, HOUR_NS);
    assertEquals(0, aheadNs(ahead));
    assertEquals(trueNs + MONTH_NS, ahead.hostTimeNs(), "the others are to see it");
  }

  @Test
  void shouldNotBelieveAClockThatIsSetWhileTheNodeServes() {
    clocks.onHeard(PEER, trueNs);
    clocks.onHeard(WATCHDOG, trueNs);
    for (long setNs : new long[] {MONTH_NS, -MONTH_NS, HOUR_NS, -HOUR_NS, 0}) {
      ownAheadNs = setNs;
      pass(clocks, 100 * MS);
      assertEquals(0, aheadNs(clocks));
    }
  }

  @Test
  void shouldOutvoteAWrongPeerAndAWrongWatchdog() {
    clocks.onHeard(PEER, trueNs);
    clocks.onHeard(WATCHDOG, trueNs + MONTH_NS);
    assertEquals(0, aheadNs(clocks));
    clocks.onHeard(WATCHDOG, trueNs - MONTH_NS);
    assertEquals(0, aheadNs(clocks));
    clocks.onHeard(WATCHDOG, trueNs);
    clocks.onHeard(PEER, trueNs + HOUR_NS);
    assertEquals(0, aheadNs(clocks));
  }

  /** A slow clock can catch up, but a timestamp in the future is permanent. */
  @Test
  void shouldUseTheEarlierOfTwoClocks() {
    clocks.onHeard(WATCHDOG, trueNs + HOUR_NS);
    assertEquals(0, aheadNs(clocks));
    clocks.onHeard(WATCHDOG, trueNs - HOUR_NS);
    assertEquals(-HOUR_NS, aheadNs(clocks));
    clocks.onHeard(PEER, trueNs);
    assertEquals(0, aheadNs(clocks));
  }

  /**
   * Covers a host's first synchronization, and a resumed host that has no other clock to compare
   * with.
   */
  @Test
  void shouldFollowItsOwnClockWhileItKnowsNoOther() {
    ownAheadNs = MONTH_NS;
    pass(clocks, 100 * MS);
    assertEquals(MONTH_NS, aheadNs(clocks));
    ownAheadNs = 0;
    pass(clocks, 100 * MS);
    assertEquals(0, aheadNs(clocks));
  }

  /** All hosts were resumed, and their clocks are corrected one after another. */
  @Test
  void shouldJumpOnceAMajorityHasBeenStepped() {
    clocks.onHeard(PEER, trueNs);
    clocks.onHeard(WATCHDOG, trueNs);
    clocks.onHeard(WATCHDOG, trueNs + 8 * HOUR_NS);
    assertEquals(0, aheadNs(clocks));
    ownAheadNs = 8 * HOUR_NS;
    pass(clocks, 100 * MS);
    assertEquals(8 * HOUR_NS, aheadNs(clocks));
  }

  /** An old report that was delayed in a socket must not move the time forward. */
  @Test
  void shouldNotRunAheadBecauseOfDelayedReports() {
    clocks.onHeard(PEER, trueNs - 10_000 * MS);
    clocks.onHeard(WATCHDOG, trueNs - 10_000 * MS);
    assertTrue(aheadNs(clocks) <= 0);
    clocks.onHeard(PEER, trueNs);
    assertEquals(0, aheadNs(clocks));
  }

  @Test
  void shouldReportWhetherAMajorityAgrees() {
    clocks.onHeard(WATCHDOG, trueNs + HOUR_NS);
    assertFalse(clocks.isMajority());
    clocks.onHeard(PEER, trueNs);
    assertTrue(clocks.isMajority());
    assertEquals(HOUR_NS, clocks.aheadNs(WATCHDOG));
  }
}
