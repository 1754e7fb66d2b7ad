package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The running node processes whose directories belong to no cluster. They answer no standby, which
 * knows them only by their requests to register. Telling an operator to start them would not end
 * the wait (L2).
 */
final class NewProcesses {
  private final Map<Integer, Request> latest = new HashMap<>();
  private final long freshNs;

  private record Request(Claim claim, long atNs) {}

  /** For {@code freshNs} after a request, its process is assumed to be running. */
  NewProcesses(long freshNs) {
    this.freshNs = freshNs;
  }

  /** Records the request of a configured node. */
  void onClaim(Claim claim, long nowNs) {
    if (claim.clusterId() == 0) {
      latest.put(claim.nodeId(), new Request(claim, nowNs));
    }
  }

  /** The claim of a node's new process, or null if none is running. */
  Claim running(int nodeId, long nowNs) {
    Request request = latest.get(nodeId);
    return request != null && nowNs - request.atNs() <= freshNs ? request.claim() : null;
  }

  /** The awaited nodes that are not already running as new processes in the right directories. */
  List<AwaitedNode> notRunning(List<AwaitedNode> awaited, long nowNs) {
    return awaited.stream().filter(node -> !isRunning(node, nowNs)).toList();
  }

  private boolean isRunning(AwaitedNode node, long nowNs) {
    Claim claim = running(node.nodeId(), nowNs);
    return claim != null && (node.served() == null || node.served().isTakenOverBy(claim.home()));
  }

  int size() {
    return latest.size();
  }
}
