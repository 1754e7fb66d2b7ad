package io.hotpair.engine.lab.simulator;

import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.plan.SingleFault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The smallest version of a failed simulation run that still violates the same invariant.
 * Minimization removes kinds of fault, individual faults and operations, and shortens the run.
 *
 * @param kinds the kinds of fault that are needed to reproduce the failure.
 * @param result the result of the minimized run, with its trace.
 * @param isCutShort whether the time limit has ended the search.
 */
public record MinimizedRun(Set<Fault> kinds, SimRunResult result, boolean isCutShort) {
  /** A slow service would otherwise keep the user waiting for many minutes. */
  public static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  /**
   * The number of minimization rounds. Each round starts from the result of the previous round.
   * More rounds rarely make the run smaller.
   */
  private static final int ROUNDS = 3;

  /** Tries one reduction after another, and keeps each reduction with which the run still fails. */
  private static final class Search {
    private final SimulationOptions options;
    private final SimRunResult failed;
    private final Set<Fault> kinds = EnumSet.noneOf(Fault.class);
    private final long deadlineNs;
    private RunLimits limits = RunLimits.ALL;

    Search(SimRunResult failed, SimulationOptions options, Duration limit) {
      deadlineNs = System.nanoTime() + limit.toNanos();
      this.failed = failed;
      this.options = options;
      kinds.addAll(options.faults());
    }

    SimRunResult run(int events) {
      return run(limits, events);
    }

    private SimRunResult run(RunLimits part, int events) {
      return Simulator.trace(failed.seed(), options.with(kinds), part, events);
    }

    boolean isLate() {
      return System.nanoTime() - deadlineNs >= 0;
    }

    private boolean isBroken(RunLimits part) {
      if (isLate()) {
        return false; // the reduction is not kept
      }
      SimRunResult result = run(part, 0);
      return result.isFailed()
          && result.violation().invariant().equals(failed.violation().invariant());
    }

    private boolean isEnough(RunLimits part) {
      boolean isBroken = isBroken(part);
      if (isBroken) {
        limits = part;
      }
      return isBroken;
    }

    void round() {
      leaveOutKinds();
      cut(RunLimits::operations, count -> limits.withOperations(count));
      leaveOutFaults();
      cut(RunLimits::lengthNs, ns -> limits.withLength(ns));
    }

    private void leaveOutKinds() {
      for (Fault kind : Fault.values()) {
        if (kinds.remove(kind) && !isBroken(limits)) {
          kinds.add(kind);
        }
      }
    }

    /** Removes faults in batches of decreasing size. */
    private void leaveOutFaults() {
      List<SingleFault> all = run(0).inputs().happened();
      for (int size = all.size(); size > 0; size /= 2) {
        for (int end = all.size(); end > 0; end -= size) {
          List<SingleFault> some = all.subList(Math.max(0, end - size), end);
          if (!limits.leftOut().containsAll(some)) {
            isEnough(limits.without(some));
          }
        }
      }
    }

    /** Finds the smallest limit with which the run still fails, by binary search. */
    private void cut(ToLongFunction<RunLimits> size, LongFunction<RunLimits> cutTo) {
      long tooLittle = -1;
      long enough = size.applyAsLong(run(0).inputs().limits());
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
   * Minimizes a failed run. If the service is deterministic, the result is reproducible. If the
   * service is not deterministic, the minimized run may pass. In that case, this method returns the
   * original run.
   *
   * @param options the options of the failed run.
   * @param events the number of most recent events to keep in the trace.
   * @param limit the time after which no further reduction is tried.
   */
  public static MinimizedRun of(
      SimRunResult failed, SimulationOptions options, int events, Duration limit) {
    Search search = new Search(failed, options, limit);
    for (int i = 0; i < ROUNDS && !search.isLate(); i++) {
      search.round();
    }
    boolean isCutShort = search.isLate();
    SimRunResult least = search.run(events);
    return least.isFailed()
        ? new MinimizedRun(search.kinds, least, isCutShort)
        : new MinimizedRun(options.faults(), failed, isCutShort);
  }

  private String times(Fault kind) {
    long count = result.inputs().happened().stream().filter(fault -> fault.kind() == kind).count();
    return count == 0 ? kind.name() : kind + " x " + count;
  }

  /** Returns a one-line summary of the faults, operations and time that the failure needs. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "minimized to:  %s; %d operations; %.1f ms%s",
        kinds.isEmpty()
            ? "no fault at all"
            : kinds.stream().map(this::times).collect(Collectors.joining(", ")),
        result.inputs().limits().operations(),
        result.inputs().limits().lengthNs() / 1e6,
        isCutShort ? " (the time for minimizing has run out)" : "");
  }
}
