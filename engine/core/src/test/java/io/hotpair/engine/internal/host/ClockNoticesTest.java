package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.Notices;
import io.hotpair.transport.channel.Topology;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClockNoticesTest {
  private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

  private final Notices notices = new Notices();
  private final long hostNs = 1_767_225_600_000_000_000L;
  private final HostClocks clocks = new HostClocks(0, () -> hostNs, () -> 0);
  private final ClockNotices looking =
      new ClockNotices(
          notices,
          clocks,
          Topology.builder(Topology.Mode.UNICAST)
              .node(0, "london")
              .node(1, "paris")
              .watchdogs(List.of(InetSocketAddress.createUnresolved("rome", 20_000)), 0)
              .build());
  private long nowNs = System.nanoTime();

  /** Returns the notices that are raised once the settling delay has passed. */
  private List<String> told() {
    nowNs += TimeUnit.SECONDS.toNanos(1);
    looking.onDuty(nowNs);
    notices.tell(System.nanoTime() + 2 * Notices.SETTLING_NS);
    return notices.current().stream().map(Notice::text).toList();
  }

  @Test
  void shouldNameTheHostWhoseClockIsWrong() {
    clocks.onHeard(1, hostNs);
    clocks.onHeard(Topology.WATCHDOG_ID, hostNs - 5_000_000);
    assertEquals(List.of(), told());
    clocks.onHeard(1, hostNs + 24 * 30 * HOUR_NS);
    String ahead =
        "CLOCK_SKEW: The clock of node 1's host (paris) is 30 days ahead of the"
            + " other hosts' clocks. Timestamps and timers ignore it. Correct that"
            + " clock, and keep it synchronized with NTP (chrony, ntpd).";
    assertEquals(List.of(ahead), told());
    clocks.onHeard(1, hostNs + 24 * 30 * HOUR_NS + 40_000_000);
    assertEquals(List.of(ahead), told());
    clocks.onHeard(1, hostNs - 90_000_000_000L);
    assertEquals(List.of(ahead.replace("30 days ahead of", "90 seconds behind")), told());
    clocks.onHeard(1, hostNs);
    assertEquals(List.of(), told());
  }

  @Test
  void shouldNotBlameAClockForReportsThatHaveWaitedThroughAPause() {
    clocks.onHeard(Topology.WATCHDOG_ID, hostNs);
    nowNs += TimeUnit.SECONDS.toNanos(20);
    for (int checks = 0; checks < 2; checks++) {
      clocks.onHeard(1, hostNs - TimeUnit.SECONDS.toNanos(19));
      assertEquals(List.of(), told());
    }
    assertEquals(List.of(), told(), "the other node is paused too");
    clocks.onHeard(1, hostNs - TimeUnit.SECONDS.toNanos(19));
    assertEquals(1, told().size());
  }

  @Test
  void shouldBlameNeitherHostWhenTwoClocksDiffer() {
    clocks.onHeard(Topology.WATCHDOG_ID, hostNs + 3 * HOUR_NS);
    assertEquals(
        List.of(
            "CLOCKS_DISAGREE: The hosts' clocks differ, and no majority agrees:"
                + " the watchdog's host (rome) is 3 hours ahead of the time used for"
                + " records. Timestamps follow the earlier clock, so timers may fire"
                + " late. Correct the clocks, and keep them synchronized with NTP (chrony, ntpd)."),
        told());
    clocks.onHeard(1, hostNs);
    assertEquals(1, told().size());
    clocks.onHeard(Topology.WATCHDOG_ID, hostNs);
    assertEquals(List.of(), told());
  }
}
