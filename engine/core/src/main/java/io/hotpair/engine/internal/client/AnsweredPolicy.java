package io.hotpair.engine.internal.client;

/**
 * Decides when a client says up to where it has answers, so that one node's are enough: with an
 * operation that it sends anyway, often enough that the other nodes hear it before they answer,
 * too; and without one only for many answers, as saying it costs the nodes as much as an answer.
 *
 * <p>One thread. Times are in ns, of a monotonic clock.
 */
public final class AnsweredPolicy {
  private static final int SHARE = 4;
  private static final int MANY = 8;

  private final long intervalNs;
  private long said;
  private long saidAtNs;

  /** The other nodes answer after so long, too; with 0 at once, and nothing is to be said. */
  public AnsweredPolicy(long secondAnswerNs) {
    intervalNs = secondAnswerNs / SHARE;
  }

  /** Whether it is to be said now that there are answers up to a client sequence. */
  public boolean isDue(long answered, boolean isOffering, long nowNs) {
    return intervalNs > 0
        && answered >= said + (isOffering ? 1 : MANY)
        && nowNs - saidAtNs >= (isOffering ? intervalNs : 2 * intervalNs);
  }

  public void onSaid(long answered, long nowNs) {
    said = answered;
    saidAtNs = nowNs;
  }
}
