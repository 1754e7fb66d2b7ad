package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.transport.channel.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Raises notices that report which host's clock is wrong, and by how much. Use this class on the
 * thread that receives heartbeats. It allocates only while a clock is wrong.
 */
public final class ClockNotices {
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
  private static final String NO_MAJORITY = "clocks";

  private final Notices notices;
  private final HostClocks clocks;
  private final Topology topology;
  private final int[] ids;

  /**
   * The clock skew that was last reported for each host. A notice keeps this value until the skew
   * changes significantly, so that its text stays stable.
   */
  private final long[] reportedNs = new long[Topology.WATCHDOG_ID + 1];

  private long nextNs;
  private boolean isReported;
  private boolean wasPaused;

  public ClockNotices(Notices notices, HostClocks clocks, Topology topology) {
    this.notices = notices;
    this.clocks = clocks;
    this.topology = topology;
    IntStream nodeIds = topology.nodeIds().stream().mapToInt(id -> id);
    ids = IntStream.concat(nodeIds, IntStream.of(Topology.WATCHDOG_ID)).toArray();
    nextNs = System.nanoTime() + INTERVAL_NS;
  }

  /** Checks the clocks, at most once a second. */
  public void onDuty(long nowNs) {
    if (nowNs - nextNs < 0) {
      return;
    }
    // A report that has waited through a pause of this process makes its sender's clock look slow.
    boolean isPaused = nowNs - nextNs >= INTERVAL_NS;
    long heard = clocks.takeHeard();
    long trusted = isPaused || wasPaused ? 0 : heard;
    wasPaused = isPaused;
    nextNs = nowNs + INTERVAL_NS;
    boolean isAnyOff = false;
    for (int id : ids) {
      long aheadNs = clocks.isKnown(id) ? clocks.aheadNs(id) : 0;
      if (Math.abs(aheadNs) <= HostClocks.AGREEING_NS) {
        reportedNs[id] = 0;
      } else if ((trusted & (1L << id)) != 0
          && Math.abs(aheadNs - reportedNs[id]) > HostClocks.AGREEING_NS) {
        reportedNs[id] = aheadNs;
      }
      isAnyOff |= reportedNs[id] != 0;
    }
    if (isAnyOff || isReported) {
      isReported = isAnyOff;
      report(isAnyOff && !clocks.isMajority());
    }
  }

  /** Updates the notices. If no majority of the clocks agrees, no single host is blamed. */
  private void report(boolean hasNoMajority) {
    List<String> differing = new ArrayList<>();
    for (int id : ids) {
      String key = "clock." + (id == Topology.WATCHDOG_ID ? "watchdog" : id);
      if (reportedNs[id] == 0) {
        notices.clear(key);
        continue;
      }
      String text = name(id) + " is " + difference(reportedNs[id]);
      differing.add(text);
      if (hasNoMajority) {
        notices.clear(key);
      } else {
        notices.raise(
            NoticeCode.CLOCK_SKEW,
            key,
            "The clock of "
                + text
                + " the other hosts' clocks. Timestamps and timers ignore it. Correct"
                + " that clock, and keep it synchronized with NTP (chrony, ntpd).",
            Notices.SETTLING_NS);
      }
    }
    if (hasNoMajority) {
      notices.raise(
          NoticeCode.CLOCKS_DISAGREE,
          NO_MAJORITY,
          "The hosts' clocks differ, and no majority agrees: "
              + String.join(", and ", differing)
              + " the time used for records. Timestamps follow the earlier clock, so"
              + " timers may fire late. Correct the clocks, and keep them synchronized"
              + " with NTP (chrony, ntpd).",
          Notices.SETTLING_NS);
    } else {
      notices.clear(NO_MAJORITY);
    }
  }

  private String name(int id) {
    String who = id == Topology.WATCHDOG_ID ? "the watchdog's host" : "node " + id + "'s host";
    return who + " (" + topology.host(id) + ")";
  }

  private static String difference(long aheadNs) {
    return length(Math.abs(aheadNs) / 1e9) + (aheadNs > 0 ? " ahead of" : " behind");
  }

  static String length(double exactSeconds) {
    long seconds = Math.round(exactSeconds);
    if (seconds < 120) {
      return seconds + " seconds";
    }
    if (seconds < 7_200) {
      return Math.round(seconds / 60.0) + " minutes";
    }
    return seconds < 172_800
        ? Math.round(seconds / 3_600.0) + " hours"
        : Math.round(seconds / 86_400.0) + " days";
  }
}
