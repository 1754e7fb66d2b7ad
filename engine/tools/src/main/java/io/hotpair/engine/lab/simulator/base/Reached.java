package io.hotpair.engine.lab.simulator.base;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Counts how often one or more runs have reached each {@link Situation}. Not thread-safe. */
public final class Reached {
  private static final String ROW = "%7s %10s  %s";

  private final long[] times = new long[Situation.values().length];
  private final long[] runs = new long[times.length];

  /** Counts an occurrence in the one run that this instance stands for. */
  public void add(Situation situation) {
    times[situation.ordinal()]++;
    runs[situation.ordinal()] = 1;
  }

  /** Adds the counts of other runs. */
  public void addAll(Reached other) {
    Arrays.setAll(times, index -> times[index] + other.times[index]);
    Arrays.setAll(runs, index -> runs[index] + other.runs[index]);
  }

  public long times(Situation situation) {
    return times[situation.ordinal()];
  }

  /** Returns the descriptions of what no run has reached. */
  public List<String> missed() {
    return Arrays.stream(Situation.values())
        .filter(situation -> times(situation) == 0)
        .map(Situation::description)
        .toList();
  }

  /** Returns a table with a heading, and a line for each situation. */
  public List<String> table() {
    List<String> lines = new ArrayList<>();
    lines.add(String.format(Locale.ROOT, ROW, "runs", "times", "rare situation"));
    for (Situation situation : Situation.values()) {
      int index = situation.ordinal();
      lines.add(
          String.format(Locale.ROOT, ROW, runs[index], times[index], situation.description()));
    }
    return lines;
  }
}
