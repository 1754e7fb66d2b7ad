package io.hotpair.engine.kernel.watchdog.suspicion;

import org.HdrHistogram.Histogram;

/**
 * Learns the failure-detection timeout for one node from the gaps between its heartbeats. The
 * timeout is {@code interval + margin * quantile} over a sliding window, clamped between a floor
 * and a ceiling.
 *
 * <p>Deriving the timeout from observed arrivals, for a target rate of mistakes, is from W. Chen,
 * S. Toueg, M. K. Aguilera, "On the Quality of Service of Failure Detectors", IEEE Transactions on
 * Computers 51(5), May 2002, pp. 561-580. Using a sampled distribution in a sliding window is from
 * N. Hayashibara, X. Défago, R. Yared, T. Katayama, "The φ Accrual Failure Detector", SRDS 2004,
 * pp. 66-78. This class uses an empirical quantile instead of their normal distribution, because
 * gaps on a shared machine have a long tail.
 *
 * <p>A high quantile of a few thousand gaps is simply their maximum. The two longest gaps are
 * therefore left out, unless the quantile is 1. A lone stall then raises the timeout only as the
 * longest gap of the last second, whereas frequent stalls are learned.
 *
 * <p>The quantile covers the current and the previous window, so a gap counts for one to two
 * windows. The ceiling applies until there are enough samples, because the longest of a few gaps is
 * a poor predictor.
 *
 * <p>Gaps are not added to the histograms while another node is starting or catching up, or shortly
 * afterwards. If nodes share a machine, disk or network, those gaps reflect that start and not
 * normal operation. Like every gap, they still count towards the longest gap of the last second.
 */
final class TimeoutEstimator {
  private static final long LEAST_NS = 1_000;
  private static final int REFRESHES_PER_WINDOW = 500;
  private static final long SPAN_NS = 500_000_000;
  private static final int OUTLIERS = 2;

  private final WatchdogTimings timings;
  private final long refreshNs;

  /** The samples of the current window. */
  private final Histogram current;

  /** The samples of the current and the previous window. */
  private final Histogram sum;

  private long windowNs;
  private long learnedNs;
  private long refreshedNs;
  private long patienceNs;
  private long spanStartNs;
  private long longestOfSpanNs;
  private long longestBeforeNs;

  TimeoutEstimator(WatchdogTimings timings) {
    this.timings = timings;
    refreshNs = timings.patienceWindowNs() / REFRESHES_PER_WINDOW;
    long greatestNs = Math.max(2 * LEAST_NS, timings.patienceCeilingNs());
    current = new Histogram(LEAST_NS, greatestNs, 2);
    sum = new Histogram(LEAST_NS, greatestNs, 2);
    restart(0);
  }

  /** Discards all samples, because the node has a new process. */
  void restart(long nowNs) {
    current.reset();
    sum.reset();
    spanStartNs = nowNs;
    longestOfSpanNs = 0;
    longestBeforeNs = 0;
    windowNs = 0;
    learnedNs = 0;
    refreshedNs = nowNs;
    patienceNs = timings.patienceCeilingNs();
  }

  /**
   * Records a gap between two heartbeats, which may have any length.
   *
   * @param isSettled false while another node is starting or catching up, and shortly afterwards
   */
  void onGap(long gapNs, long nowNs, boolean isSettled) {
    long boundedNs = Math.max(0, Math.min(gapNs, timings.patienceCeilingNs()));
    noteRecent(boundedNs, nowNs);
    if (isSettled) {
      learn(boundedNs);
    }
    boolean isDue = nowNs - refreshedNs >= refreshNs || interval(boundedNs) > patienceNs;
    if (isDue && learnedNs >= timings.learningNs()) {
      refresh(nowNs);
    }
  }

  /**
   * Tracks the longest recent gap between heartbeats. A gap is remembered for one to two times
   * {@link #SPAN_NS}.
   */
  private void noteRecent(long gapNs, long nowNs) {
    long sinceNs = nowNs - spanStartNs;
    if (sinceNs >= SPAN_NS) {
      longestBeforeNs = sinceNs < 2 * SPAN_NS ? longestOfSpanNs : 0;
      longestOfSpanNs = 0;
      spanStartNs = nowNs;
    }
    longestOfSpanNs = Math.max(longestOfSpanNs, gapNs);
  }

  /**
   * Adds a gap between two heartbeats to the histogram of samples. A sample ages only as later
   * samples are added, so old samples do not expire while sampling is paused.
   */
  private void learn(long gapNs) {
    learnedNs += gapNs;
    windowNs += gapNs;
    if (windowNs >= timings.patienceWindowNs()) {
      current.copyInto(sum);
      current.reset();
      windowNs = 0;
    }
    current.recordValue(gapNs);
    sum.recordValue(gapNs);
  }

  private void refresh(long nowNs) {
    refreshedNs = nowNs;
    long ordinaryNs = sum.getValueAtPercentile(100.0 * quantile());
    long learnedNs = interval(Math.max(ordinaryNs, Math.max(longestOfSpanNs, longestBeforeNs)));
    patienceNs =
        Math.max(timings.patienceFloorNs(), Math.min(learnedNs, timings.patienceCeilingNs()));
  }

  private double quantile() {
    double wanted = timings.patienceQuantile();
    // The histogram rounds a rank up, so half a sample more is a safe distance from rounding
    // errors.
    return wanted == 1.0
        ? wanted
        : Math.min(wanted, 1 - (OUTLIERS + 0.5) / Math.max(OUTLIERS + 1, sum.getTotalCount()));
  }

  private long interval(long gapNs) {
    return timings.heartbeatIntervalNs() + (long) (timings.patienceMargin() * gapNs);
  }

  /**
   * Returns the learned timeout, between the floor and the ceiling. Returns the ceiling until there
   * are enough samples.
   */
  long patienceNs() {
    return patienceNs;
  }
}
