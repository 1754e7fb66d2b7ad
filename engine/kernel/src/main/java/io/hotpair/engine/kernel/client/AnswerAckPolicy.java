package io.hotpair.engine.kernel.client;

/**
 * Decides when a client acknowledges its answers, so that only one node has to send each answer.
 * The other nodes delay their copies, and skip a copy that is acknowledged in time.
 *
 * <p>An acknowledgement normally travels with an operation, and is sent often enough to arrive
 * before the delay expires. A standalone acknowledgement costs the nodes as much as an answer, so
 * the client sends one only after many answers.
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
   * @param secondAnswerNs how long a node delays an answer that another node sends first. With 0,
   *     the client sends no acknowledgements.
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
