package io.hotpair.engine.kernel.state;

/**
 * Marks the time of a name's operations every half window. A client can then tell whether a request
 * is new, or may be older than the cached answers (C2). Part of the replicated state.
 */
public final class NameTimes {
  private long olderNs;
  private long newerNs;
  private long newerClientSequence;

  void onApplied(long clientSequence, long timestampNs, int window) {
    if (clientSequence - newerClientSequence >= window / 2) {
      // After an upgrade or with a smaller window, the mark may be older than the window.
      boolean isInWindow = clientSequence - newerClientSequence <= window / 2;
      olderNs = isInWindow ? newerNs : timestampNs;
      newerNs = timestampNs;
      newerClientSequence = clientSequence;
    }
  }

  /**
   * Returns a time by which all operations before the last window were applied, or 0 if unknown.
   */
  public long olderNs() {
    return olderNs;
  }

  long newerNs() {
    return newerNs;
  }

  long newerClientSequence() {
    return newerClientSequence;
  }

  void restore(long older, long newer, long clientSequence) {
    olderNs = older;
    newerNs = newer;
    newerClientSequence = clientSequence;
  }

  /** A mark says nothing about another window, so the older one starts again. */
  void onWindowChanged() {
    olderNs = 0;
  }
}
