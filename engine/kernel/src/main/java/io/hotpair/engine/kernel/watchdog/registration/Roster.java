package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.WireVersions;
import java.util.Set;

/**
 * The cluster's watchdogs and observers, according to one watchdog's settings.
 *
 * @param watchdogs the number of configured watchdogs.
 * @param number this watchdog's zero-based index in the configured list of watchdogs.
 * @param wire the wire protocol versions that this watchdog supports.
 * @param isBootstrapping whether the first watchdog may create the cluster by itself (W9).
 */
public record Roster(
    Set<Integer> observerIds,
    int watchdogs,
    int number,
    WireVersions wire,
    boolean isBootstrapping,
    Sites sites) {
  /** Creates the roster of a cluster that an operator creates. */
  public Roster(Set<Integer> observerIds, int watchdogs, int number, WireVersions wire) {
    this(observerIds, watchdogs, number, wire, false, Sites.NONE);
  }

  /** Returns the roster for a cluster with one watchdog and no observers. */
  public static Roster alone(WireVersions wire) {
    return new Roster(Set.of(), 1, 0, wire);
  }

  /** Returns this watchdog's process id, as defined by {@link ProcessIds}. */
  public int speakerId() {
    return ProcessIds.watchdog(number);
  }

  /**
   * Returns why this watchdog's build cannot serve a cluster with the given wire protocol version,
   * or null if it can.
   */
  public String objection(int clusterVersion) {
    return wire.objection(ProcessIds.name(speakerId()), clusterVersion);
  }

  /**
   * Returns whether this watchdog's build can serve a cluster with the given wire protocol version.
   */
  public boolean supports(int clusterVersion) {
    return objection(clusterVersion) == null;
  }
}
