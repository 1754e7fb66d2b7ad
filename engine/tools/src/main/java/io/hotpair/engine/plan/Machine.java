package io.hotpair.engine.plan;

/**
 * A host that fails now and then, with all that runs on it: the mean times between failures, and
 * from one until it does its work again.
 */
public record Machine(double mtbfS, double repairS) {
  double failuresPerS() {
    return 1 / mtbfS;
  }

  double repairsPerS() {
    return 1 / repairS;
  }
}
