package io.hotpair.engine.operator.plan;

/**
 * Reliability formulas that give the probability that a system survives one period without any
 * repairs. The system has n components with r replicas each. Each replica fails during the period
 * with probability p.
 */
record Formulas(int components, double probability, int replicas) {

  /** Returns the probability that no replica fails. */
  double simpleReliability() {
    return Math.pow(1 - probability, (double) components * replicas);
  }

  /**
   * Returns the mean time between failures, in periods, for the model of {@link
   * #simpleReliability}.
   */
  double simpleMtbf() {
    return 1 / probability;
  }

  /** Returns the mean time to repair, in periods, for the model of {@link #simpleReliability}. */
  double simpleMttr() {
    return 1 / simpleReliability();
  }

  /**
   * Returns the probability that every component keeps at least one replica, assuming independent
   * failures.
   */
  double standardReliability() {
    return Math.pow(1 - Math.pow(probability, replicas), components);
  }

  /**
   * Like {@link #standardReliability}, but assumes that each host runs one replica of every
   * component.
   */
  double sharedHostsReliability() {
    return new Formulas(1, probability, replicas).standardReliability();
  }
}
