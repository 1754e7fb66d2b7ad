package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Decides whether a watchdog without a register creates a new cluster (W9). It may only if no
 * configured node has ever belonged to one. A silent node therefore prevents it, and so does a
 * response from any cluster's node.
 */
public final class BootstrapRule {
  private final Register register;
  private final NewProcesses newProcesses;
  private final long waitNs;
  private boolean isPossible;
  private long incompleteAtNs;

  /**
   * Creates the rule.
   *
   * @param waitNs how long all nodes must be new. It must span several polls, so that the nodes of
   *     an existing cluster can respond, and outlast a stale request in {@code newProcesses}.
   */
  public BootstrapRule(
      Register register, Roster roster, NewProcesses newProcesses, long waitNs, long nowNs) {
    this.register = register;
    this.newProcesses = newProcesses;
    this.waitNs = waitNs;
    isPossible =
        roster.isBootstrapping()
            && roster.number() == 0
            && register.id() == 0
            && register.clusterId() == 0;
    incompleteAtNs = nowNs;
  }

  /** Returns whether the watchdog only waits for the nodes, and has no sign of a cluster. */
  public boolean isPossible() {
    return isPossible;
  }

  public void onExistingCluster() {
    isPossible = false;
  }

  /**
   * Handles a node's request, before {@link NewProcesses} does. Returns whether to create the
   * cluster now.
   */
  public boolean onClaim(RegistrationRequest request, long nowNs) {
    // A directory of the first stored format has a journal, but no cluster id.
    isPossible &=
        request.clusterId() == 0 && request.ownVersion() == 0 && request.journal().sequence() == 0;
    if (register.nodeIds().stream().anyMatch(id -> newProcesses.running(id, nowNs) == null)) {
      incompleteAtNs = nowNs;
    }
    return isPossible && nowNs - incompleteAtNs > waitNs;
  }

  /** Returns the content of a new cluster's first register, whose numbers count from 0. */
  public RegisterContent newCluster() {
    long clusterId = ((1L + register.draw()) << Integer.SIZE) | register.draw();
    return new RegisterContent(
        1L + register.draw(), clusterId, View.NONE, List.of(), ClusterMetadata.NEW);
  }
}
