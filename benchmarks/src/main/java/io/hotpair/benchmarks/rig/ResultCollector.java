package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.benchmarks.result.Terminal;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.engine.process.CommandException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Collects the results of runs, and prints them as they arrive. A run may abort, for example if a
 * node does not rejoin after a kill. Its results so far are then kept, and the other runs continue.
 * Not thread-safe.
 */
public final class ResultCollector {
  private static final int MAX_REPEATS = 2;
  private static final List<String> RATES = List.of("answers/s", "answered");

  private final PrintStream out;
  private final List<RunResult> results = new ArrayList<>();
  private final List<String> troubles = new ArrayList<>();
  private final boolean printsFigures;
  private int repeats;
  private String firstSystem = "";

  public ResultCollector(PrintStream out) {
    this(out, true);
  }

  /** Creates a collector that prints each run's figures only if {@code printsFigures} is true. */
  public ResultCollector(PrintStream out, boolean printsFigures) {
    this.out = out;
    this.printsFigures = printsFigures;
  }

  /**
   * Runs the systems in turn. The order is reversed in every other round, so that drift on the
   * machine affects all systems equally.
   */
  public void gather(Rig rig, List<BenchSystem> systems, int runs) {
    repeats = runs > 1 ? MAX_REPEATS : 0;
    firstSystem = systems.get(0).name();
    rig.prepare(systems, this);
    List<BenchSystem> order = new ArrayList<>(systems);
    for (int run = 1; run <= runs; run++) {
      rig.runAll(order, run, this);
      Collections.reverse(order);
    }
  }

  /**
   * Repeats a run during which the machine stalled, unless it has failed. The last attempt is kept,
   * with its stalls.
   */
  void undisturbed(BenchSystem system, Runnable run) {
    for (int left = repeats; ; left--) {
      int before = results.size();
      int troublesBefore = troubles.size();
      runNamed(system, run);
      List<RunResult> added = results.subList(before, results.size());
      if (left == 0
          || troubles.size() > troublesBefore
          || added.stream().noneMatch(ResultCollector::hasStalled)) {
        return;
      }
      RunResult first = added.get(0);
      added.clear();
      note(
          first.system()
              + " run "
              + first.run()
              + " is discarded and repeated: the machine stalled");
    }
  }

  /** Runs a step, and names the system in its error. A reader would otherwise blame Hotpair. */
  static void runNamed(BenchSystem system, Runnable step) {
    try {
      step.run();
    } catch (CommandException e) {
      throw new CommandException("while measuring " + system.name() + ", " + e.getMessage(), e);
    }
  }

  private static boolean hasStalled(RunResult result) {
    return result.figures().getOrDefault(RunResult.STALLED, 0.0) > 0;
  }

  /** Stores a result without printing it. */
  public void keep(RunResult result) {
    results.add(result);
  }

  /**
   * Stores a result and prints it. A run without answers is not stored, because a ratio to it would
   * mean nothing. It makes {@link #requireComplete} fail instead.
   */
  public void add(RunResult result) {
    if (addQuietly(result) && printsFigures) {
      StringJoiner figures = new StringJoiner(",");
      result
          .figures()
          .forEach((name, value) -> figures.add(" " + name + " " + Table.number(value)));
      note(result.system() + " " + result.label() + " run " + result.run() + ":" + figures);
    }
  }

  /** Like {@link #add}, without printing the result. Returns whether it was stored. */
  boolean addQuietly(RunResult result) {
    if (hasNoAnswers(result.figures())) {
      String trouble =
          result.system()
              + " "
              + result.label()
              + " run "
              + result.run()
              + " got no answers in time. Lower --clients or the rate, or stop other work on this machine";
      troubles.add(trouble);
      note(trouble);
      return false;
    }
    keep(result);
    return true;
  }

  /** Prints the ratio of the medians in one run's slices, which shows how much launches differ. */
  void noteLatestPairs(int run, int slices) {
    String label = results.isEmpty() ? "" : results.get(results.size() - 1).label();
    List<RunResult> latest =
        results.stream()
            .filter(it -> it.label().equals(label) && it.run() > (run - 1) * slices)
            .toList();
    for (Ratio ratio : BenchResult.ratiosOf(firstSystem, latest)) {
      if (ratio.figure().equals("p50 µs")) {
        note(label + " run " + run + ": ratio of p50 " + ratio.interval().orElse(ratio.verdict()));
      }
    }
  }

  /** A short, cold run may get all its answers after its end. Their latencies are its result. */
  private static boolean hasNoAnswers(Map<String, Double> figures) {
    boolean isAllTimed =
        figures.containsKey("p50 µs") && figures.getOrDefault("unanswered", 1.0) == 0;
    return !isAllTimed && RATES.stream().anyMatch(name -> figures.getOrDefault(name, 1.0) < 1);
  }

  public void note(String text) {
    out.println(Terminal.wrap(text));
    out.flush();
  }

  /** Executes a run. If the run aborts, the error is recorded and its results so far are kept. */
  public void attempt(String name, Runnable run) {
    try {
      run.run();
    } catch (CommandException e) {
      String trouble = name + " ended early: " + e.getMessage();
      troubles.add(trouble);
      note(trouble);
    }
  }

  /** Returns the results of all runs, including partial results of aborted runs. */
  public List<RunResult> results() {
    return results;
  }

  /** Returns the errors of the aborted runs. */
  public List<String> troubles() {
    return List.copyOf(troubles);
  }

  /** Throws an exception that lists the aborted runs and their errors, if there are any. */
  public void requireComplete() {
    if (!troubles.isEmpty()) {
      throw new CommandException(String.join("; ", troubles));
    }
  }
}
