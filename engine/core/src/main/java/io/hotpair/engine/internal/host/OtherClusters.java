package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.EventLog;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.ClusterListener;

/**
 * Says once that another pair is on the same groups and ports: it is not heard, and hears nobody.
 */
public record OtherClusters(EventLog log) implements ClusterListener {
  @Override
  public void onOtherCluster(long clusterId, String source) {
    String id = ClusterId.text(clusterId);
    log.event("otherCluster", "id", id, "source", source);
    log.notices()
        .raise(
            "otherCluster." + id,
            "another pair (id "
                + id
                + ", from "
                + source
                + ") is on the same multicast group and ports: it is ignored; give it a"
                + " hotpair.port.base of its own, or, if it is this pair and its register is lost"
                + " for good, start the watchdog with --create-for "
                + id);
  }
}
