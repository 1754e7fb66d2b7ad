package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.FollowedTimeline;
import java.util.concurrent.TimeUnit;

/** Reports that a node's timeline is abandoned, or conflicts with a peer's timeline (R2, L2). */
final class TimelineNotices {
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
  private static final String NOTICE = "timeline";

  private final FollowedTimeline timeline;
  private final Notices notices;
  private long checkedAtNs;

  TimelineNotices(FollowedTimeline timeline, Notices notices, long nowNs) {
    this.timeline = timeline;
    this.notices = notices;
    checkedAtNs = nowNs;
  }

  void onDuty(long nowNs) {
    if (nowNs - checkedAtNs < INTERVAL_NS) {
      return;
    }
    checkedAtNs = nowNs;
    Timeline conflicting = timeline.takeConflict();
    if (conflicting != null) {
      notices.raise(
          NoticeCode.TIMELINE_CONFLICT,
          NOTICE,
          "This node is in "
              + timeline.stored()
              + ", but another node is in "
              + conflicting
              + ". Both may serve, with different histories. Run 'hotpair status' on the"
              + " watchdog's host.");
    } else if (timeline.successor() != null) {
      notices.raise(
          NoticeCode.TIMELINE_ABANDONED,
          NOTICE,
          "An operator has replaced this node's history with "
              + timeline.successor()
              + ", so this node does not serve. It joins once that timeline has a primary and a"
              + " watchdog. Start them.",
          Notices.SETTLING_NS);
    } else {
      notices.clear(NOTICE);
    }
  }
}
