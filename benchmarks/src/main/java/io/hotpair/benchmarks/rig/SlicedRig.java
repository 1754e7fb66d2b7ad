package io.hotpair.benchmarks.rig;

import static io.hotpair.benchmarks.rig.ResultCollector.runNamed;

import io.hotpair.benchmarks.rig.SteadyRig.Contender;
import io.hotpair.benchmarks.system.BenchSystem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Compares warm systems in short slices, because a host's speed can change within seconds. All
 * systems are started and warmed up first. Each slice counts as a run, so that slices form the
 * pairs.
 */
@NullMarked
public record SlicedRig(SteadyRig rig) implements Rig {
  private static final int MIN_SLICES = 10;

  private static final double MAX_SLICE_SECONDS = 2;

  /** The unmeasured load before a slice. It refills the processor's caches. */
  private static final double LEAD_SECONDS = 0.25;

  /** Returns a rig that compares in slices, unless the processes are to be measured cold. */
  public static Rig ifWarm(SteadyRig rig) {
    return rig.options().warmUpSeconds() > 0 ? new SlicedRig(rig) : rig;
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
    int slices = Math.max(MIN_SLICES, (int) Math.ceil(rig.options().seconds() / MAX_SLICE_SECONDS));
    double seconds = rig.options().seconds() / slices;
    double leadSeconds = Math.min(LEAD_SECONDS, rig.options().warmUpSeconds());
    contenders.forEach(
        (contender, system) ->
            runNamed(system, () -> turns.give(contender, () -> contender.warmUp(load))));
    for (int slice = 1; slice <= slices; slice++) {
      int number = (run - 1) * slices + slice;
      for (Contender contender : contenders.keySet()) {
        Runnable measure =
            () -> findings.add(contender.measure(load, number, leadSeconds, seconds));
        findings.undisturbed(contenders.get(contender), () -> turns.give(contender, measure));
      }
    }
  }
}
