package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.OutputStreams;

/**
 * Detects a subscriber that has reached or passed the end of its stream in a different history
 * (O6). Such a subscriber receives no outputs, so it cannot detect the difference itself. A
 * subscriber that is merely ahead of this node must not be stopped. Used on the apply thread.
 */
final class AheadCheck {
  /** At one check every 50 ms, this is two seconds of contact with the watchdog. */
  static final int CONFIRMATIONS = 40;

  private int confirmations;

  /**
   * Returns whether the subscriber's last output is missing from this node's history. Returns false
   * for a subscriber that is behind, which {@link LaggingFeed} checks against the log.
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
   * Handles an epoch that the watchdog has published since the last check. A subscriber with a
   * higher epoch normally means that this node has missed a view. If the watchdog keeps publishing
   * a lower epoch, a restore has discarded the subscriber's epoch.
   */
  void onCurrentEpoch(Feed feed, long currentEpoch) {
    confirmations = feed.epoch() > currentEpoch ? Math.min(confirmations + 1, CONFIRMATIONS) : 0;
  }

  /** Restarts the check because the subscriber has moved to another position. */
  void reset() {
    confirmations = 0;
  }
}
