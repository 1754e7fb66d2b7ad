package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.TableSize;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.kernel.watchdog.takeover.RegisterContent;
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

  /** The site state of the newest known view. */
  SiteState siteState();

  /** The cluster's wire protocol version, or 0 before the first node has registered. */
  int wireVersion();

  /**
   * Returns the node that an operator last force-promoted without naming a view version, or -1 if
   * there is none.
   */
  int forcedNodeId();

  /**
   * Returns the request of a running process of the given node that this watchdog has not
   * registered, or null if there is none.
   */
  RegistrationRequest waitingRequest(int nodeId, long nowNs);

  /**
   * Throws an exception if this watchdog must not execute an operator's decision now. That is the
   * case if another watchdog is active, or if the decision names a view that is not known yet.
   */
  void checkResponsible(OperatorDecision decision, long nowNs);

  /**
   * Accepts the directory in which a node is running as that node's original directory (I1).
   *
   * @throws IllegalStateException if the node is not running in a different directory.
   */
  void acceptDirectory(int nodeId, long nowNs);

  /** Accepts an operator's confirmation that no other watchdog is active (I8). */
  void acceptRegister();

  /**
   * Returns the content to write to the register for a forced promotion, which starts a new ballot.
   */
  RegisterContent forcedContent(long ballot, View view, long nowNs);

  /** The sizes of this role's tables. */
  List<TableSize> tableSizes();

  /** See {@link WatchdogProtocol#onExistingCluster}. */
  default void onExistingCluster() {}
}
