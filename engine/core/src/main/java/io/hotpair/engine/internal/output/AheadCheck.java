package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.OutputStreams;

/**
 * Finds out whether a subscriber that is at or beyond the end of its stream got there in another
 * history (O6). Nothing is sent to such a subscriber, so it cannot find that out by itself. It may
 * also just be ahead of this node, and must then not be stopped. Apply thread.
 */
final class AheadCheck {
  /** At one check every 50 ms, this is two seconds of contact with the watchdog. */
  static final int CONFIRMATIONS = 40;

  private int confirmations;

  /**
   * Whether the last output that the subscriber has taken is not part of this node's history. False
   * for subscribers that are behind: {@link LateFeed} checks those against the log.
   */
  boolean isDiverged(Feed feed, OutputStreams streams) {
    long taken = feed.next() - 1;
    long last = streams.lastNumber(feed.streamId());
    if (feed.epoch() == 0 || taken == 0 || taken < last) {
      return false;
    }
    if (taken == last) {
      return feed.epoch() != streams.lastEpoch(feed.streamId());
    }
    return feed.epoch() < streams.epoch() || confirmations >= CONFIRMATIONS;
  }

  /**
   * The watchdog has published its epoch since the last check. A subscriber with a higher epoch
   * normally means that this node has missed a view. But if the watchdog keeps publishing a lower
   * one, the subscriber's epoch was discarded by a restore.
   */
  void onCurrentEpoch(Feed feed, long currentEpoch) {
    confirmations = feed.epoch() > currentEpoch ? Math.min(confirmations + 1, CONFIRMATIONS) : 0;
  }

  /** The subscriber has moved to another position. */
  void reset() {
    confirmations = 0;
  }
}
