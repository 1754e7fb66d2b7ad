package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * The factor by which a node's timeout grows after false suspicions (P10). Each false suspicion
 * doubles the factor, up to a limit. The factor halves after each decay period without a false
 * suspicion.
 */
final class Penalty {
  private final double greatest;
  private final long decayNs;
  private double factor = 1.0;
  private long changedNs;

  Penalty(double greatest, long decayNs) {
    this.greatest = greatest;
    this.decayNs = decayNs;
  }

  void onFalseSuspicion(long nowNs) {
    decay(nowNs);
    factor = Math.min(greatest, 2 * factor);
    changedNs = nowNs;
  }

  long applyTo(long patienceNs, long nowNs) {
    decay(nowNs);
    return factor == 1.0 ? patienceNs : (long) (factor * patienceNs);
  }

  private void decay(long nowNs) {
    while (factor > 1.0 && nowNs - changedNs >= decayNs) {
      factor = Math.max(1.0, factor / 2);
      changedNs += decayNs;
    }
  }
}
