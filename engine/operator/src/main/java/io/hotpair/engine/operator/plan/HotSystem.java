package io.hotpair.engine.operator.plan;

/**
 * The modeled system. Each host runs one replica of every component, and each watchdog has a
 * separate host.
 *
 * @param commonShare the fraction (0 to 1) of host failures that take down all hosts at once
 * @param failoverS the duration of a failover, during which clients receive no answers
 */
public record HotSystem(
    int replicas,
    Machine host,
    int watchdogs,
    Machine watchdog,
    double commonShare,
    double failoverS) {
  HotSystem withReplicas(int number) {
    return new HotSystem(number, host, watchdogs, watchdog, commonShare, failoverS);
  }

  HotSystem withRepair(double hostRepairS) {
    Machine repaired = new Machine(host.mtbfS(), hostRepairS);
    return new HotSystem(replicas, repaired, watchdogs, watchdog, commonShare, failoverS);
  }
}
