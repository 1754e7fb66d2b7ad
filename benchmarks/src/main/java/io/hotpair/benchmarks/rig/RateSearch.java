package io.hotpair.benchmarks.rig;

/**
 * Searches for the highest sustained rate. It increases the rate until a load fails, and then
 * bisects. This class performs no I/O.
 */
final class RateSearch {
  private static final double GROWTH = 1.6;

  private final double precision;
  private final long most;
  private long best;
  private long failed;
  private long next;
  private boolean isRetrying;

  /**
   * Creates a search.
   *
   * @param start the first rate to try
   * @param most the highest rate to try
   * @param precision the ratio of the failed rate to the sustained rate at which the search ends,
   *     such as 1.05
   */
  RateSearch(long start, long most, double precision) {
    if (start < 1 || most < start || precision <= 1) {
      throw new IllegalArgumentException("1 <= start <= most, and precision above 1");
    }
    this.most = most;
    this.precision = precision;
    next = start;
  }

  boolean isDone() {
    boolean isExact = failed != 0 && failed <= Math.max(1, best) * precision;
    return next == 0 || isExact;
  }

  long next() {
    return next;
  }

  /** A rate must fail twice, because one stall or compilation would otherwise bound the result. */
  void onResult(boolean isSustained) {
    isRetrying = !isSustained && !isRetrying;
    if (isRetrying) {
      return;
    }
    if (isSustained) {
      best = next;
    } else {
      failed = next;
    }
    if (failed == 0) {
      next = best >= most ? 0 : Math.min(most, (long) Math.ceil(best * GROWTH));
    } else if (best == 0) {
      next = failed / 2;
    } else {
      long middle = (best + failed) / 2;
      next = middle == best ? 0 : middle;
    }
  }

  /** Returns the highest sustained rate so far, or 0 if no rate was sustained. */
  long best() {
    return best;
  }
}
