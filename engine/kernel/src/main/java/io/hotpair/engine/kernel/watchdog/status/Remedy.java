package io.hotpair.engine.kernel.watchdog.status;

import java.util.List;

/**
 * An operator action that unblocks the watchdog (L2). {@link BlockerTexts} builds the message for
 * each action.
 */
public sealed interface Remedy {
  /**
   * Start each node in its original directory, and stop any other process with the same node id.
   */
  record StartNodes(List<AwaitedNode> nodes) implements Remedy {}

  /** Restore the newest content of a node's directory. */
  record RestoreDirectory(int nodeId) implements Remedy {}

  /** Run a watchdog on the cluster's newest register. */
  record RestoreRegister() implements Remedy {}

  /** Restart this watchdog with these nodes added to {@code hotpair.nodes}. */
  record ListNodes(List<Integer> nodeIds) implements Remedy {}

  /** Restart this watchdog with a build that supports this wire protocol version. */
  record InstallBuild(int wireVersion) implements Remedy {}

  /** Create the register of a cluster that has never run, and restart the other processes. */
  record CreateRegister() implements Remedy {}

  /** Confirm that the register has moved, and that its previous watchdog is stopped. */
  record AcceptRegister() implements Remedy {}

  /** Confirm that these nodes' directories have moved. Data is lost if they are older copies. */
  record AcceptDirectories(List<AwaitedNode> nodes) implements Remedy {}

  /** Make the inactive site active, because it has records that the active site has lost (X2). */
  record PromoteInactiveSite(int nodeId) implements Remedy {}

  /** Make the running node with the newest journal the only member. */
  record ForcePromotion() implements Remedy {}
}
