package io.hotpair.engine.operator.plan;

/**
 * The failure model of a host. A failure stops everything that runs on the host.
 *
 * @param mtbfS the mean time between failures, in seconds
 * @param repairS the mean time from a failure until the host works again, in seconds
 */
public record Machine(double mtbfS, double repairS) {
  double failuresPerS() {
    return 1 / mtbfS;
  }

  double repairsPerS() {
    return 1 / repairS;
  }
}
