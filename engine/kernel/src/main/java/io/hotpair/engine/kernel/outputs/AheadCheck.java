package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.state.OutputStreams;

/**
 * Detects a subscriber whose outputs came from a different history, and whose position is at or
 * beyond the end of this node's stream (O6). Such a subscriber receives no outputs, so it cannot
 * detect the difference itself. A subscriber that is merely ahead of this node in the same history
 * must not be stopped. Used on the apply thread.
 */
final class AheadCheck {
  /**
   * The number of consecutive checks that must find the subscriber's epoch above the watchdog's
   * before the subscriber counts as diverged. At one check every 50 ms, this takes two seconds of
   * contact with the watchdog.
   */
  static final int CONFIRMATIONS = 40;

  private int confirmations;

  /**
   * Returns whether the subscriber's last output is missing from this node's history. Always
   * returns false for a subscriber that is behind this node. {@link LaggingFeed} checks such a
   * subscriber against the output log.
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
   * Compares the subscriber's epoch with the epoch that the watchdog has just published. A
   * subscriber with a higher epoch normally means that this node has missed a view. But if the
   * watchdog keeps publishing a lower epoch, the cluster was restored to a point before the
   * subscriber's epoch.
   */
  void onCurrentEpoch(Feed feed, long currentEpoch) {
    confirmations = feed.epoch() > currentEpoch ? Math.min(confirmations + 1, CONFIRMATIONS) : 0;
  }

  /** Restarts the check because the subscriber has moved to another position. */
  void reset() {
    confirmations = 0;
  }
}
