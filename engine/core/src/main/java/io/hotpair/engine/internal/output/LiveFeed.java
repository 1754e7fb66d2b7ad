package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.OutputStreams;

/**
 * Sends the latest outputs to a subscriber that is caught up. Used on the apply thread, while that
 * thread owns the feed.
 *
 * <p>A subscriber needs each output from only one node. If the subscriber reports that another
 * node's outputs arrive first, this node delays its own, as it does with answers. It then sends
 * only the outputs that the subscriber has not acknowledged (O3).
 */
final class LiveFeed {
  /** A delay must not keep an output until it drops out of the cache. */
  private static final int MAX_DELAYED = RecentOutputs.CAPACITY / 2;

  private final OutputStreams streams;
  private final RecentOutputs recent;
  private final OutputRecord output = new OutputRecord();
  private boolean prefersOtherNode;

  /**
   * True once the subscriber's checksums have differed from this node's. Nothing is delayed then.
   */
  private boolean isDiverged;

  /** The highest number that the subscriber is known to have. */
  private long received;

  // The latest acknowledgement. Its number is 0 once it has been used.
  private long ackAfter;
  private long ackNumber;
  private int ackChecksumSum;

  /** The log position up to which outputs are no longer delayed. */
  private long due;

  /** The value that {@link #due} takes when the current delay expires. */
  private long dueNext;

  private long untilNs;
  private boolean isWaiting;

  LiveFeed(OutputStreams streams, RecentOutputs recent) {
    this.streams = streams;
    this.recent = recent;
  }

  /**
   * Forgets all acknowledgements. The subscriber has missed outputs or moved to another position,
   * so this node must send without delay.
   */
  void reset() {
    prefersOtherNode = false;
    isDiverged = false;
    received = 0;
    ackNumber = 0;
  }

  /** See {@link OutputAcks.Handler#onAck}. */
  void onAck(boolean isOwn, long after, long number, int checksumSum) {
    prefersOtherNode = !isOwn;
    received = Math.max(received, number);
    ackAfter = after;
    ackNumber = number;
    ackChecksumSum = checksumSum;
  }

  /**
   * Sends the outputs that are due. Returns false if the next output is not in the cache, so that
   * the subscriber must be served from the log.
   */
  boolean send(Feed feed, OutputSender.Clients clients, long nowNs) {
    long last = streams.position();
    if (feed.position() >= last && !feed.hasUnsent()) {
      isWaiting = false;
      return true;
    }
    long delayNs = prefersOtherNode && !isDiverged ? clients.secondCopyDelayNs() : 0;
    if (delayNs > 0) {
      skipAcknowledged(feed);
      last = lastDue(last, delayNs, nowNs);
    }
    // The two channels are not ordered, so switch only when the feed's own has delivered
    // everything.
    feed.share(received >= feed.lastOnOwnChannel() ? clients : OutputSender.Clients.NONE);
    while (feed.position() < last) {
      long position = feed.position() + 1;
      if (!recent.contains(position)) {
        feed.flush();
        return false;
      }
      if (recent.stream(position) == feed.streamId()
          && !feed.send(wrap(position), recent.record(position), 0, recent.length(position))) {
        return true;
      }
      feed.position(position);
    }
    feed.flush();
    return true;
  }

  private OutputRecord wrap(long position) {
    return output.wrap(recent.record(position), 0, recent.length(position));
  }

  /** Returns the last position that may be sent now. An output waits for one to two delays. */
  private long lastDue(long last, long delayNs, long nowNs) {
    if (!isWaiting || nowNs - untilNs >= 0) {
      due = isWaiting ? dueNext : 0;
      dueNext = last;
      untilNs = nowNs + delayNs;
      isWaiting = true;
    }
    return Math.min(last, Math.max(due, last - MAX_DELAYED));
  }

  /**
   * Skips the acknowledged outputs, once this node has produced them all. If their checksums differ
   * from the subscriber's, they are sent instead, so that the subscriber detects the divergence.
   */
  private void skipAcknowledged(Feed feed) {
    long number = ackNumber;
    if (number < feed.next() || number > streams.lastNumber(feed.streamId())) {
      return;
    }
    ackNumber = 0;
    int sum = 0;
    for (long position = feed.position() + 1; recent.contains(position); position++) {
      if (recent.stream(position) == feed.streamId()) {
        sum += wrap(position).number() > ackAfter ? output.checksum() : 0;
        if (output.number() == number) {
          boolean isComparable = ackAfter + 1 >= feed.next();
          isDiverged = isComparable && sum != ackChecksumSum;
          if (!isDiverged) {
            feed.skipTo(output);
          }
          return;
        }
      }
    }
  }
}
