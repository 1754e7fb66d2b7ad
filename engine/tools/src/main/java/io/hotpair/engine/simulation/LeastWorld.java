package io.hotpair.engine.simulation;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * What it takes of a failed world to break the same promise: kinds of faults, single faults,
 * operations and time are left out as long as it is broken all the same.
 *
 * @param kinds of faults that it takes.
 * @param result of what is left, with its trace.
 */
public record LeastWorld(Set<Fault> kinds, WorldResult result) {
  /** Each goes on where the one before it ended; later ones find little. */
  private static final int ROUNDS = 3;

  /** Tries one cut after the other, and keeps those with which it fails. */
  private static final class Search {
    private final SimulationOptions options;
    private final WorldResult failed;
    private final Set<Fault> kinds = EnumSet.noneOf(Fault.class);
    private Extent extent = Extent.ALL;

    Search(WorldResult failed, SimulationOptions options) {
      this.failed = failed;
      this.options = options;
      kinds.addAll(options.faults());
    }

    WorldResult run(int events) {
      return run(extent, events);
    }

    private WorldResult run(Extent part, int events) {
      return Simulator.trace(failed.seed(), options.with(kinds), part, events);
    }

    private boolean isBroken(Extent part) {
      WorldResult result = run(part, 0);
      return result.isFailed()
          && result.violation().invariant().equals(failed.violation().invariant());
    }

    private boolean isEnough(Extent part) {
      boolean isBroken = isBroken(part);
      extent = isBroken ? part : extent;
      return isBroken;
    }

    void round() {
      leaveOutKinds();
      cut(Extent::operations, count -> extent.withOperations(count));
      leaveOutFaults();
      cut(Extent::lengthNs, ns -> extent.withLength(ns));
    }

    private void leaveOutKinds() {
      for (Fault kind : Fault.values()) {
        if (kinds.remove(kind) && !isBroken(extent)) {
          kinds.add(kind);
        }
      }
    }

    /** Many at a time first, then fewer. */
    private void leaveOutFaults() {
      List<SingleFault> all = run(0).happened();
      for (int size = all.size(); size > 0; size /= 2) {
        for (int end = all.size(); end > 0; end -= size) {
          List<SingleFault> some = all.subList(Math.max(0, end - size), end);
          if (!extent.leftOut().containsAll(some)) {
            isEnough(extent.without(some));
          }
        }
      }
    }

    /** Halves what is left again and again. */
    private void cut(ToLongFunction<Extent> size, LongFunction<Extent> cutTo) {
      long tooLittle = -1;
      long enough = size.applyAsLong(run(0).extent());
      while (enough - tooLittle > 1) {
        long tried = (tooLittle + enough) / 2;
        if (isEnough(cutTo.apply(tried))) {
          enough = tried;
        } else {
          tooLittle = tried;
        }
      }
    }
  }

  /**
   * Looks for it. The same world always leads to the same, but for a service that is not
   * deterministic: where what is left passes in the end, the whole world is returned.
   *
   * @param failed world.
   * @param options with which it was run.
   * @param events how many of the last events are kept.
   * @return what is left of it.
   */
  public static LeastWorld of(WorldResult failed, SimulationOptions options, int events) {
    Search search = new Search(failed, options);
    for (int i = 0; i < ROUNDS; i++) {
      search.round();
    }
    WorldResult least = search.run(events);
    return least.isFailed()
        ? new LeastWorld(search.kinds, least)
        : new LeastWorld(options.faults(), failed);
  }

  private String times(Fault kind) {
    long count = result.happened().stream().filter(fault -> fault.kind() == kind).count();
    return count == 0 ? kind.name() : kind + " x " + count;
  }

  /** What it takes, in one line. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "minimized to:  %s; %d operations; %.1f ms",
        kinds.isEmpty()
            ? "no fault at all"
            : kinds.stream().map(this::times).collect(Collectors.joining(", ")),
        result.extent().operations(),
        result.extent().lengthNs() / 1e6);
  }
}
