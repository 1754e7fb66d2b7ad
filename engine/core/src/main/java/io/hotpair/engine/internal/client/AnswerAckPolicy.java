package io.hotpair.engine.internal.client;

/**
 * Decides when a client acknowledges its answers, so that only one node has to send them.
 *
 * <p>An acknowledgement normally travels with an operation. It is sent often enough to reach the
 * other nodes before they send their delayed answers. A separate acknowledgement is sent only for
 * many answers, because it costs the nodes as much as an answer.
 *
 * <p>Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
public final class AnswerAckPolicy {
  private static final int SHARE = 4;
  private static final int MANY = 8;

  private final long intervalNs;
  private long acknowledged;
  private long acknowledgedAtNs;

  /**
   * Creates a policy.
   *
   * @param secondAnswerNs how long the other nodes delay their answers. With 0, the client sends no
   *     acknowledgements.
   */
  public AnswerAckPolicy(long secondAnswerNs) {
    intervalNs = secondAnswerNs / SHARE;
  }

  /** Returns whether to acknowledge the answers up to the client sequence {@code answered} now. */
  public boolean isDue(long answered, boolean isOffering, long nowNs) {
    return intervalNs > 0
        && answered >= acknowledged + (isOffering ? 1 : MANY)
        && nowNs - acknowledgedAtNs >= (isOffering ? intervalNs : 2 * intervalNs);
  }

  public void onAcknowledged(long answered, long nowNs) {
    acknowledged = answered;
    acknowledgedAtNs = nowNs;
  }
}
