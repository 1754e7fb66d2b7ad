package io.hotpair.engine.lab.simulator.base;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * The events of a simulation run. A digest is always computed, so that two runs of a seed can be
 * compared. The last events can also be kept as text.
 */
public final class Trace {
  private final int kept;
  private final Deque<String> lines = new ArrayDeque<>();
  private long digest;

  /**
   * Creates a trace that keeps the last {@code kept} lines as text. If {@code kept} is 0, the trace
   * computes only its digest.
   */
  public Trace(int kept) {
    this.kept = kept;
  }

  /** Records an event. Each # in the text stands for the next number. */
  public void event(long atNs, String who, String what, long... numbers) {
    long hash = Mix.of(digest, atNs);
    hash = Mix.of(hash, (((long) who.hashCode()) << 32) ^ what.hashCode());
    long sum = 0;
    for (int i = numbers.length - 1; i >= 0; i--) {
      sum = 31 * sum + numbers[i];
    }
    digest = Mix.of(hash, sum);
    if (kept > 0) {
      String line = what;
      for (long number : numbers) {
        line = line.replaceFirst("#", Long.toString(number));
      }
      line(atNs, who, line);
    }
  }

  /** Records a line of text that does not affect the digest. */
  public void line(long atNs, String who, String text) {
    if (kept > 0) {
      if (lines.size() == kept) {
        lines.removeFirst();
      }
      lines.addLast(String.format(Locale.ROOT, "%12.3f ms  %-10s %s", atNs / 1e6, who, text));
    }
  }

  public long digest() {
    return digest;
  }

  public List<String> lines() {
    return new ArrayList<>(lines);
  }
}
