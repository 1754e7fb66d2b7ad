package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.transport.frame.ClusterId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Discovers the cluster id by cluster name, for a watchdog whose register is empty. Waits briefly
 * before choosing, in case two clusters have the same name. Not thread-safe.
 */
final class ClusterDiscovery {

  private static final String NOTICE = "pair";
  private static final int MAX_NAMED = 8;

  private final ClusterId cluster;
  private final Notices notices;
  private final String name;
  private final long discoveryNs;
  private final Set<String> heard = new TreeSet<>();
  private long firstHeardNs;

  ClusterDiscovery(ClusterId cluster, Notices notices, String name, long discoveryNs) {
    this.cluster = cluster;
    this.notices = notices;
    this.name = name;
    this.discoveryNs = discoveryNs;
  }

  /** Returns whether a responding node is known to belong to this watchdog's cluster. */
  boolean isOfPair(long clusterId, long nowNs) {
    if (cluster.get() != ClusterId.UNKNOWN) {
      return cluster.get() == clusterId;
    }
    if (heard.isEmpty()) {
      firstHeardNs = nowNs;
    }
    if (heard.size() < MAX_NAMED && heard.add(ClusterId.text(clusterId)) && heard.size() > 1) {
      notices.raise(
          NoticeCode.CLUSTER_AMBIGUOUS,
          NOTICE,
          "Two clusters named "
              + name
              + " are on this network ("
              + String.join(", ", heard)
              + "). This watchdog has no register, so it joins neither. Select one by starting it"
              + " with --create-for ID.");
    }
    if (heard.size() == 1 && nowNs - firstHeardNs >= discoveryNs) {
      cluster.set(clusterId);
      return true;
    }
    return false;
  }
}
