package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.RoundTrip;

/**
 * Decides which range of a transfer to request next. The unit is bytes for a snapshot, and outputs
 * for an output log. A range begins after {@link #from} and ends with {@link #to}.
 *
 * <p>A near replica requests one range at a time. A distant replica overlaps its requests, and
 * keeps twice as much in flight as arrives in one round trip.
 */
final class TransferWindow {
  static final long MIN_TIMEOUT_NS = 20_000_000;
  private static final long MAX_BACKOFF_NS = 1_000_000_000;

  /** Below this round trip, overlapping gains little. */
  private static final long DISTANT_NS = 5_000_000;

  private static final int REQUESTS_IN_WINDOW = 8;
  private static final long NONE = -1;

  private final long least;
  private final long most;
  private final RoundTrip roundTrip = new RoundTrip();
  private long shortestNs = Long.MAX_VALUE;
  private long timeoutNs = MIN_TIMEOUT_NS;
  private long window;
  private long from;
  private long to;
  private long position = NONE;
  private long activeNs;
  private long backedOffNs;
  private boolean hasArrived;
  private boolean hasAdvanced;

  // One request at a time is timed, until its first data arrives.
  private long timedFrom = NONE;
  private long timedSinceNs;
  private long timedAtPosition;

  TransferWindow(long least, long most) {
    this.least = least;
    this.most = most;
    window = least;
  }

  /** Notes that data has arrived. Even a duplicate shows that the primary is still sending. */
  void onData() {
    hasArrived = true;
  }

  /** Returns whether to send a request now, given how much has arrived without a gap. */
  boolean isDue(long received, long nowNs) {
    if (position == NONE || received < position) {
      position = received;
      return restart(nowNs);
    }
    if (received > position || hasArrived) {
      onArrival(received, nowNs);
    }
    if (nowNs - activeNs >= timeoutNs) {
      onTimeout(nowNs);
      return restart(nowNs);
    }
    long inFlight = to - position;
    if (inFlight > (isDistant() ? window - window / REQUESTS_IN_WINDOW : 0)) {
      return false;
    }
    from = Math.max(to, position);
    to = position + window;
    if (timedFrom == NONE) {
      timedFrom = from;
      timedSinceNs = nowNs;
      timedAtPosition = position;
    }
    return true;
  }

  /**
   * Only a running transfer backs off, because the primary counts the requests that it cannot
   * serve. The backoff outlasts a long round trip, which can be timed only once the timeout exceeds
   * it. It then ends, because the primary may delete an opened snapshot before a late request.
   */
  private void onTimeout(long nowNs) {
    if (hasAdvanced) {
      timeoutNs = Math.min(MAX_BACKOFF_NS, 2 * timeoutNs);
      backedOffNs = nowNs;
    } else if (nowNs - backedOffNs >= MAX_BACKOFF_NS) {
      timeoutNs = usualTimeoutNs();
    }
  }

  private void onArrival(long received, long nowNs) {
    assert received >= position : "a transfer that goes back is restarted";
    hasAdvanced |= received > position;
    hasArrived = false;
    position = received;
    activeNs = nowNs;
    if (timedFrom != NONE && position > timedFrom) {
      long sampleNs = Math.max(1, nowNs - timedSinceNs);
      timedFrom = NONE;
      roundTrip.onSample(sampleNs);
      shortestNs = Math.min(shortestNs, sampleNs);
      timeoutNs = usualTimeoutNs();
      long inRoundTrip = (long) ((position - timedAtPosition) * ((double) shortestNs / sampleNs));
      window = isDistant() ? Math.max(least, Math.min(most, 2 * inRoundTrip)) : least;
    }
  }

  /** The stream needs another round trip to repair a loss by itself. */
  private long usualTimeoutNs() {
    return Math.max(MIN_TIMEOUT_NS, 2 * roundTrip.timeoutNs());
  }

  private boolean isDistant() {
    return shortestNs >= DISTANT_NS && shortestNs != Long.MAX_VALUE;
  }

  /**
   * Requests everything again. This request is not timed, because data may answer an earlier one.
   */
  private boolean restart(long nowNs) {
    window = least;
    from = position;
    to = position + window;
    timedFrom = NONE;
    hasAdvanced = false;
    activeNs = nowNs;
    return true;
  }

  long from() {
    return from;
  }

  long to() {
    return to;
  }
}
