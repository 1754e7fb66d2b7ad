package io.hotpair.engine.operator.plan;

import io.hotpair.engine.report.Json;
import java.util.EnumMap;
import java.util.Map;

/** The expected yearly downtime of a system, broken down by cause. */
record Availability(Map<Outage, Share> outages) {
  static final double YEAR_S = 365 * 86_400.0;

  /** The yearly frequency and total duration of one cause of downtime. */
  record Share(double timesAYear, double secondsAYear) {
    private static final Share NONE = new Share(0, 0);

    Json json() {
      return new Json().put("timesAYear", timesAYear).put("secondsAYear", secondsAYear);
    }

    private Share plus(double times, double seconds) {
      return new Share(timesAYear + times, secondsAYear + seconds);
    }
  }

  static Availability of(HotSystem system) {
    Map<Outage, Share> outages = new EnumMap<>(Outage.class);
    for (Outage outage : Outage.values()) {
      outages.put(outage, Share.NONE);
    }
    MarkovChain.steadyState(SystemState.allUp(system), state -> state.next(system))
        .forEach((state, part) -> add(outages, system, state, part * YEAR_S));
    return new Availability(outages);
  }

  private static void add(
      Map<Outage, Share> outages, HotSystem system, SystemState state, double secondsAYear) {
    double failovers = state.failoversPerS(system) * secondsAYear;
    add(outages, Outage.FAILOVER, failovers, failovers * system.failoverS());
    if (!state.isServing()) {
      add(outages, state.outage(), 0, secondsAYear);
    }
    state
        .next(system)
        .forEach((next, rate) -> {
          boolean isStop =
              !next.isServing() && (state.isServing() || state.outage() != next.outage());
          if (isStop) {
            add(outages, next.outage(), rate * secondsAYear, 0);
          }
        });
  }

  private static void add(Map<Outage, Share> outages, Outage outage, double times, double seconds) {
    outages.computeIfPresent(outage, (same, share) -> share.plus(times, seconds));
  }

  double secondsAYear() {
    return outages.values().stream().mapToDouble(Share::secondsAYear).sum();
  }

  /**
   * Returns the fraction of time without service. Calculations use this value because the
   * availability itself is so close to 1 that a double would lose precision.
   */
  double unavailability() {
    return secondsAYear() / YEAR_S;
  }

  /** Returns the number of nines, such as 5 for 99.999%. */
  int nines() {
    return Words.nines(unavailability());
  }

  /** Returns the cause that accounts for the largest share of the downtime. */
  Outage greatest() {
    return outages.entrySet().stream()
        .max(Map.Entry.comparingByValue((a, b) -> Double.compare(a.secondsAYear, b.secondsAYear)))
        .orElseThrow()
        .getKey();
  }
}
