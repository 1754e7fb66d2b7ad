package io.hotpair.engine.internal.duty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.transport.channel.Topology;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class OffsetMonitorTest {
  private final Notices notices = new Notices();
  private final HostClocks clocks = new HostClocks(0, () -> 0, () -> 0);
  private final OffsetMonitor monitor =
      new OffsetMonitor(
          notices,
          clocks.measured(),
          Topology.builder(Topology.Mode.UNICAST)
              .node(0, "london")
              .node(1, "paris")
              .watchdogs(List.of(InetSocketAddress.createUnresolved("rome", 20_000)), 0)
              .build(),
          100_000);
  private long nowNs = System.nanoTime();
  private long beat;

  private List<String> after(long aheadUs, long uncertaintyUs) {
    nowNs += 1_000_000_000;
    clocks.measured().onSending(++beat, nowNs - 2_000 * uncertaintyUs);
    clocks.onEcho(1, nowNs + 1_000 * (aheadUs - uncertaintyUs), beat, 0, nowNs);
    monitor.onDuty(nowNs);
    notices.tell(System.nanoTime());
    return notices.current().stream().map(Notice::text).toList();
  }

  @Test
  void shouldRaiseANoticeOnlyIfTheOffsetCertainlyExceedsTheThreshold() {
    assertEquals(List.of(), after(120, 20));
    List<String> behind =
        List.of(
            "CLOCK_SKEW: The clock of node 1's host (paris) is 121 ± 20 µs behind this host's, which"
                + " exceeds hotpair.clock.notice.us. Timestamps follow the primary's clock, which may"
                + " be the wrong one. Check the time synchronization (NTP, PTP) of both hosts.");
    assertEquals(behind, after(-121, 20));
    assertEquals(behind, after(-140, 25));
    assertEquals(
        List.of(behind.get(0).replace("121 ± 20 µs behind", "5,000 ± 20 µs ahead of")),
        after(5_000, 20));
    assertEquals(List.of(), after(3_000_000, 20));
    assertEquals(behind, after(-121, 20));
    assertEquals(List.of(), after(30, 20));
  }

  @Test
  void shouldKeepTheNoticeThroughImpreciseMeasurements() {
    List<String> notice = after(300, 20);
    assertEquals(1, notice.size());
    for (int period = 1; period < 30; period++) {
      assertEquals(notice, after(300, 900));
    }
    assertEquals(List.of(), after(300, 900));
  }
}
