package io.hotpair.engine.internal.duty;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.host.ClockOffsets;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.transport.channel.Topology;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Ends each period of the clock measurement, and raises a notice if a peer's clock certainly
 * differs by more than the threshold. Allocates only when a notice changes.
 */
final class OffsetMonitor {
  private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

  /** A busy period is measured less precisely, which must not end a notice. */
  private static final int PERIODS_IN_DOUBT = 30;

  private final Notices notices;
  private final ClockOffsets offsets;
  private final Topology topology;
  private final long thresholdNs;
  private final int[] ids;

  /** For each entry of {@link #ids}, the offset in its notice, or 0 if there is no notice. */
  private final long[] reportedNs;

  /** For each entry of {@link #ids}, the periods since the offset last exceeded the threshold. */
  private final int[] periodsInDoubt;

  private long nextNs = System.nanoTime();

  OffsetMonitor(Notices notices, ClockOffsets offsets, Topology topology, long thresholdNs) {
    this.notices = notices;
    this.offsets = offsets;
    this.topology = topology;
    this.thresholdNs = thresholdNs;
    ids = topology.nodeIds().stream().mapToInt(id -> id).toArray();
    reportedNs = new long[ids.length];
    periodsInDoubt = new int[ids.length];
  }

  /** Returns whether there are new measurements. */
  boolean onDuty(long nowNs) {
    if (nowNs - nextNs < 0) {
      return false;
    }
    nextNs = nowNs + PERIOD_NS;
    offsets.endPeriod();
    for (int i = 0; i < ids.length; i++) {
      check(i, offsets.aheadNs(ids[i]), offsets.uncertaintyNs(ids[i]));
    }
    return true;
  }

  private void check(int index, long aheadNs, long uncertaintyNs) {
    boolean isKnown = aheadNs != ClockOffsets.UNKNOWN;
    long sizeNs = Math.abs(aheadNs);
    // A larger offset changes the time used for records, and ClockNotices reports it.
    boolean isOver =
        isKnown && (sizeNs > HostClocks.AGREEING_NS || sizeNs + uncertaintyNs <= thresholdNs);
    if (isKnown && !isOver && sizeNs - uncertaintyNs > thresholdNs) {
      periodsInDoubt[index] = 0;
      // The text stays the same until the offset has changed by half.
      if (Math.abs(aheadNs - reportedNs[index]) > Math.abs(reportedNs[index]) / 2) {
        reportedNs[index] = aheadNs;
        raise(ids[index], aheadNs, uncertaintyNs);
      }
    } else if (reportedNs[index] != 0 && (isOver || ++periodsInDoubt[index] >= PERIODS_IN_DOUBT)) {
      reportedNs[index] = 0;
      notices.clear(keyOf(ids[index]));
    }
  }

  private void raise(int id, long aheadNs, long uncertaintyNs) {
    notices.raise(
        NoticeCode.CLOCK_SKEW,
        keyOf(id),
        String.format(
            Locale.ROOT,
            "The clock of node %d's host (%s) is %,d ± %,d µs %s this host's, which exceeds %s."
                + " Timestamps follow the primary's clock, which may be the wrong one. Check the"
                + " time synchronization (NTP, PTP) of both hosts.",
            id,
            topology.host(id),
            Math.abs(aheadNs) / 1_000,
            (uncertaintyNs + 999) / 1_000,
            aheadNs > 0 ? "ahead of" : "behind",
            Setting.CLOCK_NOTICE_US.key()));
  }

  private static String keyOf(int id) {
    return "clockOffset." + id;
  }
}
