package io.hotpair.benchmarks.rig;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Records the long gaps between answers. Thread-safe. */
public final class GapLog {
  private final long thresholdNs;
  private final List<Gap> gaps = new ArrayList<>();
  private long lastNs;

  /** The interval between two consecutive answers. */
  public record Gap(long fromNs, long toNs) {
    public long lengthNs() {
      return toNs - fromNs;
    }
  }

  /** Creates a log that ignores gaps shorter than the threshold. */
  public GapLog(long thresholdNs) {
    this.thresholdNs = thresholdNs;
  }

  public synchronized void onAnswer(long atNs) {
    if (lastNs != 0 && atNs - lastNs >= thresholdNs) {
      gaps.add(new Gap(lastNs, atNs));
    }
    lastNs = Math.max(lastNs, atNs);
  }

  /** Returns the time of the latest answer, or 0 if there has been none. */
  public synchronized long lastAnswerNs() {
    return lastNs;
  }

  /**
   * Returns the end of the gap that contains the given time, or that time itself if it is not in a
   * gap.
   */
  public synchronized long answerAfter(long atNs) {
    return gaps.stream()
        .filter(gap -> gap.fromNs() <= atNs && gap.toNs() > atNs)
        .mapToLong(Gap::toNs)
        .findFirst()
        .orElse(atNs);
  }

  /**
   * Returns the length of the longest gap that overlaps an interval, or the threshold if no
   * recorded gap overlaps it.
   */
  public long longestNs(long startNs, long endNs) {
    return longest(startNs, endNs).lengthNs();
  }

  /** Returns the gap whose length {@link #longestNs} reports. */
  public synchronized Gap longest(long startNs, long endNs) {
    return gaps.stream()
        .filter(gap -> gap.toNs() >= startNs && gap.fromNs() <= endNs)
        .max(Comparator.comparingLong(Gap::lengthNs))
        .orElse(new Gap(startNs, startNs + thresholdNs));
  }
}
