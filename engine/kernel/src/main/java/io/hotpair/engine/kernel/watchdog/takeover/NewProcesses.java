package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks running node processes whose directories do not belong to any cluster yet. These processes
 * do not respond to a standby watchdog's polls, so the standby learns of them only from their
 * registration requests. The standby uses this list to avoid telling an operator to start a node
 * that is already running (L2).
 */
public final class NewProcesses {
  private final Map<Integer, Entry> latest = new HashMap<>();
  private final long freshNs;

  private record Entry(RegistrationRequest request, long atNs) {}

  /**
   * Creates an empty table. A process counts as running for {@code freshNs} after its last
   * registration request.
   */
  public NewProcesses(long freshNs) {
    this.freshNs = freshNs;
  }

  /**
   * Records a registration request from a configured node, if the node's directory belongs to no
   * cluster.
   */
  public void onClaim(RegistrationRequest request, long nowNs) {
    if (request.clusterId() == 0) {
      latest.put(request.nodeId(), new Entry(request, nowNs));
    }
  }

  /**
   * Returns the latest registration request from a node that is running with a new directory, or
   * null if there is no such process.
   */
  public RegistrationRequest running(int nodeId, long nowNs) {
    Entry entry = latest.get(nodeId);
    return entry != null && nowNs - entry.atNs() <= freshNs ? entry.request() : null;
  }

  /**
   * Returns the awaited nodes that an operator still has to start. This omits any node that is
   * already running in the needed directory, even though that directory belongs to no cluster.
   */
  public List<AwaitedNode> notRunning(List<AwaitedNode> awaited, long nowNs) {
    return awaited.stream().filter(node -> !isRunning(node, nowNs)).toList();
  }

  private boolean isRunning(AwaitedNode node, long nowNs) {
    RegistrationRequest request = running(node.nodeId(), nowNs);
    return request != null
        && (node.served() == null || node.served().isSameDirectoryAs(request.storage()));
  }

  public int size() {
    return latest.size();
  }
}
