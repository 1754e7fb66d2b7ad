package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.RegistrationRequest;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.View;
import java.util.List;

/** The behavior that differs between the active watchdog and a standby. */
sealed interface Role permits ActiveRole, StandbyRole {
  /** Handles a heartbeat from a configured node. */
  void onHeartbeat(NodeWatch node, NodeReport report, long nowNs);

  /** Handles a process's request to register, or to confirm its registration. */
  void onClaim(RegistrationRequest request, long nowNs);

  /** Handles a configured node's response to a standby's poll. */
  void onPromise(Promise promise, long nowNs);

  /** Handles a primary's request to add a node to the view. */
  void onAdmitRequest(PeerMessage.AdmitRequest request, long nowNs);

  /** Checks deadlines and sends what is due. */
  void onTick(boolean hasNewSuspect, long nowNs);

  /** The cluster's wire protocol version, or 0 before the first node has registered. */
  int wireVersion();

  /** The node that an operator last forced without naming a version, or -1. */
  int forcedNodeId();

  /** A running process of this node that this watchdog has not registered, or null. */
  RegistrationRequest waitingRequest(int nodeId, long nowNs);

  /** Throws if an operator's decision belongs to another watchdog, or comes too early. */
  void checkResponsible(OperatorDecision decision, long nowNs);

  /**
   * Treats the directory in which a node is running as the one that served (I1).
   *
   * @throws IllegalStateException if the node is not running in another directory.
   */
  void acceptDirectory(int nodeId, long nowNs);

  /** Accepts an operator's confirmation that no other watchdog is active (I8). */
  void acceptRegister();

  /** The register's content for a forced view under a new ballot. */
  RegisterContent forcedContent(long ballot, View view, long nowNs);

  /** The sizes of this role's tables. */
  List<TableSize> tableSizes();
}
