package io.hotpair.engine.lab.commands;

import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.OpenLoop;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;

/**
 * Finds the gaps in a load: the periods in which an operation was due, but no answer arrived. Also
 * records the latencies of the operations that did not wait in a gap. Allocates only for a gap.
 */
final class Gaps implements LoadObserver {
  /** The maximum number of gaps that are listed. The longest gaps are kept. */
  static final int MAX_LISTED = 1_000;

  private static final int DIGITS = 3;

  /**
   * One gap.
   *
   * @param fromNs the start, on the monotonic clock
   * @param hasEnded false if the load ended during the gap
   */
  record Gap(long fromNs, long lengthNs, boolean hasEnded) {}

  private final long thresholdNs;
  private final long warmUpNs;
  private final PriorityQueue<Gap> listed =
      new PriorityQueue<>(Comparator.comparingLong(Gap::lengthNs));
  private final Histogram outside = new Histogram(OpenLoop.LONGEST_LATENCY_NS, DIGITS);
  private long offered;
  private long answered;
  private long lastAnswerNs;
  private long intervalNs;
  private long longestIntervalNs;
  private long waitingSinceNs;
  private long count;

  /** The end of the latest gap, relative to the start of the load. */
  private long lastGapEndNs;

  /**
   * Creates an instance.
   *
   * @param thresholdNs the length of the shortest gap
   * @param warmUpNs the initial period whose latencies are not recorded. Its gaps are listed.
   */
  Gaps(long thresholdNs, long warmUpNs) {
    this.thresholdNs = thresholdNs;
    this.warmUpNs = warmUpNs;
  }

  long warmUpNs() {
    return warmUpNs;
  }

  @Override
  public void onOffered(long clientSequence, long atNs) {
    if (offered == 0) {
      lastAnswerNs = atNs;
    }
    if (offered++ == answered) {
      waitingSinceNs = atNs;
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    answered++;
    intervalNs = atNs - lastAnswerNs;
    longestIntervalNs = Math.max(longestIntervalNs, intervalNs);
    lastAnswerNs = atNs;
    waitingSinceNs = atNs;
  }

  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    // At a low rate, most of the time between two answers passes with no operation due.
    long lengthNs = Math.min(intervalNs, latencyNs);
    if (lengthNs >= thresholdNs) {
      add(new Gap(lastAnswerNs - lengthNs, lengthNs, true));
      lastGapEndNs = intendedNs + latencyNs;
    }
    if (intendedNs >= Math.max(warmUpNs, lastGapEndNs)) {
      outside.recordValue(latencyNs);
    }
  }

  /** Ends the measurement. An outage that never ended counts until this time. */
  void onEnd(long endNs) {
    if (answered < offered) {
      longestIntervalNs = Math.max(longestIntervalNs, endNs - lastAnswerNs);
      if (endNs - waitingSinceNs >= thresholdNs) {
        add(new Gap(waitingSinceNs, endNs - waitingSinceNs, false));
      }
    }
  }

  private void add(Gap gap) {
    count++;
    listed.add(gap);
    if (listed.size() > MAX_LISTED) {
      listed.remove();
    }
  }

  long thresholdNs() {
    return thresholdNs;
  }

  /** Returns the longest time between two answers, whether or not an operation was due. */
  long longestIntervalNs() {
    return longestIntervalNs;
  }

  /** Returns the number of gaps, including those that are not listed. */
  long count() {
    return count;
  }

  /** Returns the listed gaps, in the order of their times. */
  List<Gap> list() {
    return listed.stream().sorted(Comparator.comparingLong(Gap::fromNs)).toList();
  }

  /** Returns the latencies of the operations that did not wait in a gap, without the warm-up. */
  Histogram latenciesOutside() {
    return outside;
  }
}
