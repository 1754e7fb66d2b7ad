package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import java.util.concurrent.TimeUnit;

/**
 * Reports that the replicated time is ahead of the hosts' clocks, because those were wrong earlier.
 * It allocates only when the notice changes. Not thread-safe.
 */
public final class TimeAheadNotice {
  private static final String KEY = "timeAhead";

  /** The replicated time loses one second in this many while it is ahead. */
  private static final int SECONDS_PER_SECOND_LOST = 16;

  /** The text stays as it is until the lead has changed by this share of it. */
  private static final int STEPS = 4;

  /** A starting node needs a moment to learn that its own clock is behind the others. */
  private static final long LASTING_NS = TimeUnit.SECONDS.toNanos(1);

  private final Notices notices;
  private long reportedNs;

  public TimeAheadNotice(Notices notices) {
    this.notices = notices;
  }

  /** Handles the current lead of the replicated time. */
  public void onLead(long aheadNs) {
    if (aheadNs <= HostClocks.AGREEING_NS) {
      if (reportedNs != 0) {
        reportedNs = 0;
        notices.clear(KEY);
      }
    } else if (Math.abs(aheadNs - reportedNs)
        > Math.max(HostClocks.AGREEING_NS, reportedNs / STEPS)) {
      reportedNs = aheadNs;
      notices.raise(
          NoticeCode.CLUSTER_TIME_AHEAD,
          KEY,
          "The cluster's time is about "
              + ClockNotices.length(aheadNs / 1e9)
              + " ahead of the hosts' clocks, and cannot go back. Timestamps are in the future, and"
              + " timers for a time of day fire early. It catches up by itself in about "
              + ClockNotices.length(aheadNs / 1e9 * SECONDS_PER_SECOND_LOST)
              + ". Check that the clocks are right now, and do not set them forward.",
          LASTING_NS);
    }
  }
}
