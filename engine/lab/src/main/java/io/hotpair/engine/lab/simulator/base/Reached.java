package io.hotpair.engine.lab.simulator.base;

import io.hotpair.engine.kernel.model.Capacity;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Counts how often one or more runs have reached each {@link Situation} and each {@link Capacity}.
 * Not thread-safe.
 */
public final class Reached {
  private static final String ROW = "%7s %11s  %s";

  private final Map<Situation, Count> situations = new EnumMap<>(Situation.class);
  private final Map<Capacity, Count> capacities = new EnumMap<>(Capacity.class);

  private static final class Count {
    private long runs;
    private long times;

    void addOne() {
      runs = 1;
      times++;
    }

    void add(Count other) {
      runs += other.runs;
      times += other.times;
    }
  }

  public Reached() {
    for (Situation situation : Situation.values()) {
      situations.put(situation, new Count());
    }
    for (Capacity capacity : Capacity.values()) {
      capacities.put(capacity, new Count());
    }
  }

  /** Counts an occurrence in the one run that this instance stands for. */
  public void add(Situation situation) {
    situations.get(situation).addOne();
  }

  /** Counts that a capacity has taken effect in the one run that this instance stands for. */
  public void add(Capacity capacity) {
    capacities.get(capacity).addOne();
  }

  /** Adds the counts of other runs. */
  public void addAll(Reached other) {
    situations.forEach((situation, count) -> count.add(other.situations.get(situation)));
    capacities.forEach((capacity, count) -> count.add(other.capacities.get(capacity)));
  }

  public long times(Situation situation) {
    return situations.get(situation).times;
  }

  public long times(Capacity capacity) {
    return capacities.get(capacity).times;
  }

  /** Returns the descriptions of what no run has reached. */
  public List<String> missed() {
    Map<String, Count> all = byDescription();
    all.values().removeIf(count -> count.times > 0);
    return List.copyOf(all.keySet());
  }

  /** Returns a table with a heading, and a line for each situation and capacity. */
  public List<String> table() {
    List<String> lines = new ArrayList<>();
    lines.add(String.format(Locale.ROOT, ROW, "runs", "times", "rare situation"));
    byDescription()
        .forEach((text, count) ->
            lines.add(String.format(Locale.ROOT, ROW, count.runs, count.times, text)));
    return lines;
  }

  private static String describe(Capacity capacity) {
    return capacity + " is reached";
  }

  private Map<String, Count> byDescription() {
    Map<String, Count> all = new LinkedHashMap<>();
    situations.forEach((situation, count) -> all.put(situation.description(), count));
    capacities.forEach((capacity, count) -> all.put(describe(capacity), count));
    return all;
  }
}
