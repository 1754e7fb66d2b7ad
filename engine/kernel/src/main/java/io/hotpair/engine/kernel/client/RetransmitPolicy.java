package io.hotpair.engine.kernel.client;

/**
 * Decides when a client retransmits operations. If no new answer arrives within a timeout, the
 * client retransmits all unanswered operations once.
 *
 * <p>The primary accepts a session's operations only in order. As long as answers keep arriving,
 * the later operations are presumed to be in flight, and retransmitting them would only add load.
 * Once an operation is lost, the primary drops all later operations. The client must then
 * retransmit all unanswered operations before it sends a new one.
 *
 * <p>In all methods, {@code oldest} is the client sequence of the oldest unanswered operation. If
 * all operations are answered, {@code oldest} is the next client sequence. Times are nanoseconds of
 * a monotonic clock. Not thread-safe.
 */
public final class RetransmitPolicy {
  private final long afterNs;
  private long quietSinceNs;
  private long from;
  private long end;

  /** Creates a policy that retransmits after {@code afterNs} without progress. */
  public RetransmitPolicy(long afterNs) {
    this.afterNs = afterNs;
  }

  /**
   * Restarts the timeout. Call this when the oldest operation is answered, or when an operation is
   * sent while none is outstanding.
   */
  public void onProgress(long nowNs) {
    quietSinceNs = nowNs;
  }

  /** Starts a retransmission if the timeout has expired. */
  public void onTime(long oldest, long next, long nowNs) {
    if (oldest < next && nowNs - quietSinceNs > afterNs) {
      begin(oldest, next, nowNs);
    }
  }

  /** Starts a retransmission immediately. */
  public void begin(long oldest, long next, long nowNs) {
    quietSinceNs = nowNs;
    from = oldest;
    end = next;
  }

  /**
   * Returns whether a retransmission is in progress. No new operation may be sent until it ends.
   */
  public boolean isUnderWay(long oldest) {
    return from(oldest) < end;
  }

  /**
   * Returns the client sequence of the next operation to retransmit. If there is none, the result
   * is greater than or equal to {@link #end}.
   */
  public long from(long oldest) {
    return Math.max(from, oldest);
  }

  /** Returns the client sequence after the last operation to retransmit. */
  public long end() {
    return end;
  }

  /** Notes that all operations before the given client sequence have been retransmitted. */
  public void onSentBefore(long clientSequence) {
    from = clientSequence;
  }
}
