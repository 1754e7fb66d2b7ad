package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.lab.simulator.base.SimRandom;

/**
 * The intervals of the protocol that a seed draws. None of them affects safety, but their ratios
 * decide which repeats and timeouts race. See {@code ProtocolSettings}, {@code RegistrationTimings}
 * and {@code WatchdogTimings}.
 */
record Intervals(
    long requestNs,
    long askNs,
    long settleNs,
    long watchdogSilenceNs,
    long registrationRetryNs,
    long tellNs,
    long noteNs) {
  private static final long MS = 1_000_000;

  /** The scenarios that provoke an injected bug rely on these. */
  static final Intervals USUAL =
      new Intervals(4 * MS, 5 * MS, 20 * MS, 200 * MS, 5 * MS, 3 * MS, 10 * MS);

  static Intervals draw(SimRandom random) {
    return new Intervals(
        random.scaled(2 * MS, 8 * MS),
        random.scaled(MS, 10 * MS),
        random.scaled(MS, 30 * MS),
        random.scaled(50 * MS, 400 * MS),
        random.scaled(2 * MS, 10 * MS),
        random.scaled(2 * MS, 5 * MS),
        random.scaled(5 * MS, 25 * MS));
  }
}
