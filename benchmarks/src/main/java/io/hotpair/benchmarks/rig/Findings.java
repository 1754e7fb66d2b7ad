package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.benchmarks.result.Terminal;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.engine.process.CommandException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * What runs find, told to people as it comes. Some may end early: a peer that does not come back
 * after a kill does not take away what was measured until then, nor the runs of the others. One
 * thread at a time.
 */
public final class Findings {
  private final PrintStream out;
  private final List<RunResult> results = new ArrayList<>();
  private final List<String> troubles = new ArrayList<>();

  public Findings(PrintStream out) {
    this.out = out;
  }

  /** Runs systems in turn, every second time in reverse: what changes on the machine meets all. */
  public void gather(Rig rig, List<BenchSystem> systems, int runs) {
    List<BenchSystem> order = new ArrayList<>(systems);
    for (int run = 1; run <= runs; run++) {
      for (BenchSystem system : order) {
        rig.run(system, run, this);
      }
      Collections.reverse(order);
    }
  }

  /** Keeps a result without telling it. */
  public void keep(RunResult result) {
    results.add(result);
  }

  /** Keeps a result and prints it. */
  public void add(RunResult result) {
    keep(result);
    StringJoiner figures = new StringJoiner(",");
    result.figures().forEach((name, value) -> figures.add(" " + name + " " + Table.number(value)));
    note(result.system() + " " + result.label() + " run " + result.run() + ":" + figures);
  }

  void note(String text) {
    out.println(Terminal.wrap(text));
    out.flush();
  }

  /** Makes a run; if it cannot go on, that is noted, and what it has found is kept. */
  public void attempt(String name, Runnable run) {
    try {
      run.run();
    } catch (CommandException e) {
      String trouble = name + " ended early: " + e.getMessage();
      troubles.add(trouble);
      note(trouble);
    }
  }

  /** Of all runs, as far as they came. */
  public List<RunResult> results() {
    return results;
  }

  /** Throws which runs ended early, and why, if any did. */
  public void requireComplete() {
    if (!troubles.isEmpty()) {
      throw new CommandException(String.join("; ", troubles));
    }
  }
}
