package io.hotpair.engine.plan;

/**
 * What is calculated without repair: does a system of n components with r replicas each get through
 * a period, if each replica fails in it with the same probability p?
 */
record Formulas(int components, double probability, int replicas) {

  /** That no replica at all fails. */
  double simpleReliability() {
    return Math.pow(1 - probability, (double) components * replicas);
  }

  /** In periods. */
  double simpleMtbf() {
    return 1 / probability;
  }

  /** In periods. */
  double simpleMttr() {
    return 1 / simpleReliability();
  }

  /** That each component keeps a replica, each of which fails by itself. */
  double standardReliability() {
    return Math.pow(1 - Math.pow(probability, replicas), components);
  }

  /** The same where a host carries a replica of every component. */
  double sharedHostsReliability() {
    return new Formulas(1, probability, replicas).standardReliability();
  }
}
