package io.hotpair.benchmarks.rig;

import java.util.ArrayList;
import java.util.List;

/** The times in which no answer came, as far as they are long. Any thread. */
public final class GapLog {
  private final long thresholdNs;
  private final List<Gap> gaps = new ArrayList<>();
  private long lastNs;

  /** A time between two answers. */
  public record Gap(long fromNs, long toNs) {
    public long lengthNs() {
      return toNs - fromNs;
    }
  }

  /** Gaps below the threshold are forgotten. */
  public GapLog(long thresholdNs) {
    this.thresholdNs = thresholdNs;
  }

  public synchronized void onAnswer(long atNs) {
    if (lastNs != 0 && atNs - lastNs >= thresholdNs) {
      gaps.add(new Gap(lastNs, atNs));
    }
    lastNs = Math.max(lastNs, atNs);
  }

  /** When the last answer came; 0 if there was none. */
  public synchronized long lastAnswerNs() {
    return lastNs;
  }

  /** When the first answer came from a moment on; the moment itself if there was no gap then. */
  public synchronized long answerAfter(long atNs) {
    return gaps.stream()
        .filter(gap -> gap.fromNs() <= atNs && gap.toNs() > atNs)
        .mapToLong(Gap::toNs)
        .findFirst()
        .orElse(atNs);
  }

  /** Length of the longest gap that overlaps a time; the threshold if there was none above it. */
  public synchronized long longestNs(long startNs, long endNs) {
    return gaps.stream()
        .filter(gap -> gap.toNs() >= startNs && gap.fromNs() <= endNs)
        .mapToLong(Gap::lengthNs)
        .max()
        .orElse(thresholdNs);
  }
}
