package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.RegistrationRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The running node processes whose directories belong to no cluster. They answer no standby, which
 * knows them only by their requests to register. Telling an operator to start them would not end
 * the wait (L2).
 */
final class NewProcesses {
  private final Map<Integer, Entry> latest = new HashMap<>();
  private final long freshNs;

  private record Entry(RegistrationRequest request, long atNs) {}

  /** For {@code freshNs} after a request, its process is assumed to be running. */
  NewProcesses(long freshNs) {
    this.freshNs = freshNs;
  }

  /** Records the request of a configured node. */
  void onClaim(RegistrationRequest request, long nowNs) {
    if (request.clusterId() == 0) {
      latest.put(request.nodeId(), new Entry(request, nowNs));
    }
  }

  /** The claim of a node's new process, or null if none is running. */
  RegistrationRequest running(int nodeId, long nowNs) {
    Entry entry = latest.get(nodeId);
    return entry != null && nowNs - entry.atNs() <= freshNs ? entry.request() : null;
  }

  /** The awaited nodes that are not already running as new processes in the right directories. */
  List<AwaitedNode> notRunning(List<AwaitedNode> awaited, long nowNs) {
    return awaited.stream().filter(node -> !isRunning(node, nowNs)).toList();
  }

  private boolean isRunning(AwaitedNode node, long nowNs) {
    RegistrationRequest request = running(node.nodeId(), nowNs);
    return request != null
        && (node.served() == null || node.served().isSameDirectoryAs(request.storage()));
  }

  int size() {
    return latest.size();
  }
}
