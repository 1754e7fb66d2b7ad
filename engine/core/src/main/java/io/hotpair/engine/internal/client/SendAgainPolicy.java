package io.hotpair.engine.internal.client;

/**
 * Decides what a client sends again, and when: once no operation has got its first answer for so
 * long, all that have none, once.
 *
 * <p>The primary takes the operations of a session in their order only. So while answers come, what
 * was sent later is on its way too, however late it is, and sending it again would only give the
 * nodes more to do. And once one is missing, whatever comes behind it is dropped: all of it must be
 * sent again, and nothing new before that is done, or the new ones are dropped in their turn.
 *
 * <p>One thread. Times are in ns, of a monotonic clock. {@code oldest} is the client sequence of
 * the oldest operation without an answer, or of the next one if there is none.
 */
public final class SendAgainPolicy {
  private final long afterNs;
  private long quietSinceNs;
  private long from;
  private long end;

  /** Operations are sent again after so long a silence. */
  public SendAgainPolicy(long afterNs) {
    this.afterNs = afterNs;
  }

  /** The oldest operation without an answer got it, or there was none and one was sent. */
  public void onProgress(long nowNs) {
    quietSinceNs = nowNs;
  }

  /** Begins to send again, if that is due. */
  public void onTime(long oldest, long next, long nowNs) {
    if (oldest < next && nowNs - quietSinceNs > afterNs) {
      begin(oldest, next, nowNs);
    }
  }

  /** Begins to send again at once. */
  public void begin(long oldest, long next, long nowNs) {
    quietSinceNs = nowNs;
    from = oldest;
    end = next;
  }

  /** Whether some are still to be sent again. Nothing new may be sent meanwhile. */
  public boolean isUnderWay(long oldest) {
    return from(oldest) < end;
  }

  /** The first operation that is to be sent again; {@link #end} or more if there is none. */
  public long from(long oldest) {
    return Math.max(from, oldest);
  }

  /** Client sequence behind the last one that is to be sent again. */
  public long end() {
    return end;
  }

  /** All before this one have been sent again. */
  public void onSentBefore(long clientSequence) {
    from = clientSequence;
  }
}
