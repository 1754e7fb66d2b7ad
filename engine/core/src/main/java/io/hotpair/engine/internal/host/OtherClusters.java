package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.ClusterListener;

/**
 * Reports, once, that another cluster uses the same multicast group and ports. The two clusters
 * ignore each other's messages.
 */
public record OtherClusters(EventLog log) implements ClusterListener {
  @Override
  public void onOtherCluster(long clusterId, String source) {
    String id = ClusterId.text(clusterId);
    log.event("otherCluster", "id", id, "source", source);
    log.notices()
        .raise(
            NoticeCode.OTHER_CLUSTER,
            "otherCluster." + id,
            "Another cluster (id "
                + id
                + ", from "
                + source
                + ") uses the same multicast group and ports. Its messages are ignored."
                + " Give it another hotpair.port.base. If its processes should belong to this"
                + " cluster, empty no node's directory: it may have the only copy of committed"
                + " operations. If the other cluster's nodes have the data, and their register is"
                + " permanently lost, start the watchdog with --create-for "
                + id);
  }
}
