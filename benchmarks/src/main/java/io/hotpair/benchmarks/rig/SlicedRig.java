package io.hotpair.benchmarks.rig;

import static io.hotpair.benchmarks.rig.ResultCollector.runNamed;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.rig.SteadyRig.Contender;
import io.hotpair.benchmarks.system.BenchSystem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Compares warm systems in short slices, because a host's speed can change within seconds. All
 * systems are started and warmed up first. Each slice counts as a run, so that slices form the
 * pairs.
 */
public record SlicedRig(SteadyRig rig, Slices slices) implements Rig {
  /** Returns a rig that compares in long slices, unless the processes are to be measured cold. */
  public static Rig ifWarm(SteadyRig rig) {
    LoadOptions options = rig.options();
    return options.warmUpSeconds() > 0 ? new SlicedRig(rig, Slices.ofLong(options)) : rig;
  }

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    runAll(List.of(system), run, findings);
  }

  @Override
  public void runAll(List<BenchSystem> systems, int run, ResultCollector findings) {
    try (Turns turns = new Turns()) {
      Map<Contender, BenchSystem> contenders = new LinkedHashMap<>();
      for (BenchSystem system : systems) {
        runNamed(system, () -> contenders.put(turns.join(() -> rig.start(system)), system));
      }
      for (int load = 0; load < rig.loads(); load++) {
        compare(turns, contenders, load, run, findings);
      }
    }
  }

  private void compare(
      Turns turns,
      Map<Contender, BenchSystem> contenders,
      int load,
      int run,
      ResultCollector findings) {
    contenders.forEach((contender, system) ->
        runNamed(system, () -> turns.give(contender, () -> contender.warmUp(load))));
    // Equal orders give the systems equal books, and make their snapshots coincide.
    long most = contenders.keySet().stream().mapToLong(Contender::sent).max().orElse(0);
    if (most > 0) {
      contenders.forEach((contender, system) ->
          runNamed(system, () -> turns.give(contender, () -> contender.sendUpTo(load, most))));
    }
    BiConsumer<Contender, Runnable> give = slices.isShort() ? turns::giveBriefly : turns::give;
    for (int slice = 1 - slices.unmeasured(); slice <= slices.count(); slice++) {
      int number = (run - 1) * slices.count() + slice;
      Consumer<RunResult> sink =
          slice < 1 ? unmeasured -> {} : slices.isShort() ? findings::addQuietly : findings::add;
      for (Contender contender : contenders.keySet()) {
        Runnable measure =
            () ->
                sink.accept(
                    contender.measure(load, number, slices.leadSeconds(), slices.seconds()));
        findings.undisturbed(contenders.get(contender), () -> give.accept(contender, measure));
      }
    }
    if (slices.isShort()) {
      findings.noteLatestPairs(run, slices.count());
    }
  }
}
