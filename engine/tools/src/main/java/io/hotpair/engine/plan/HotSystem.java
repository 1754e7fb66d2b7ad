package io.hotpair.engine.plan;

/**
 * What is calculated: hosts that carry a replica of every component each, and watchdogs on hosts of
 * their own. The common share, 0 to 1, of a host's failures takes all hosts at once. In a failover
 * no client gets an answer.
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
