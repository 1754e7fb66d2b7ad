package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.ProcessIds;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import java.util.Set;

/**
 * The processes of a cluster other than its nodes, according to one watchdog's settings.
 *
 * @param watchdogs how many are configured.
 * @param number of this watchdog, counted from 0 in the order of the settings.
 * @param wire the wire protocol versions that this watchdog supports.
 */
public record Roster(Set<Integer> observerIds, int watchdogs, int number, WireVersions wire) {
  /** The roster of the only watchdog of a cluster without observers. */
  public static Roster alone(WireVersions wire) {
    return new Roster(Set.of(), 1, 0, wire);
  }

  /** This watchdog's id among the {@link ProcessIds}. */
  public int speakerId() {
    return ProcessIds.watchdog(number);
  }

  /** Why this watchdog's build cannot serve a cluster with this wire protocol version, or null. */
  public String objection(int clusterVersion) {
    return wire.objection(ProcessIds.name(speakerId()), clusterVersion);
  }

  /** Whether this watchdog may be the active one of a cluster with this wire protocol version. */
  public boolean supports(int clusterVersion) {
    return objection(clusterVersion) == null;
  }
}
