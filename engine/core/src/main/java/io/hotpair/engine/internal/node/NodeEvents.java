package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.protocol.View;
import java.util.function.LongConsumer;

/** What happened to a node, rarely: for logs and tests. Sequencing thread; must not block. */
public interface NodeEvents {
  /** Who is told when operations pass the stages. Asked once. */
  default StageObserver stages() {
    return StageObserver.NONE;
  }

  /** Who is told how long each operation took, in ns. Apply thread; asked once. */
  default LongConsumer waits() {
    return ns -> {};
  }

  /** The service threw from {@code onQuery}, and the query was refused. Apply thread. */
  default void onQueryFailed(Throwable error) {}

  /** A view was adopted. */
  default void onView(View view, NodeRole role) {}

  /** It is further on its way, or was sent back. */
  default void onState(NodeState state) {}

  /** This node, a new primary, gives out sequences from now on. */
  default void onSequencing(long epoch, long firstSequence) {}

  /** This node, a new primary, has applied the first record that is not its own. */
  default void onAnswering(long epoch) {}

  /** What the journal held at the start is in the pipeline. */
  default void onReplayed(long lastSequence) {}

  /** A journal's tail that another primary never had was cut. */
  default void onCut(long lastSequence, long formerLastSequence) {}

  /** A snapshot from the primary took the place of this node's state and journal. */
  default void onSnapshotInstalled(long sequence) {}

  /** The primary could not read a record that a joining replica had requested. */
  default void onUnreadableRecord(String reason) {}

  /** Other rules are in force from a record on, which is in the journal. */
  default void onRules(RuleVersions inForce) {}

  /** Newer rules wait for other nodes than before. */
  default void onRulesAwaited(RulesAwaited awaited) {}

  /** A stream of another component brings nothing more, for a reason that names the way out. */
  default void onLinkStopped(String source, String reason) {}

  /**
   * The primary receives some clients only through a standby's relay. Apply thread.
   *
   * @param responseChannel of one of those clients.
   * @param standbyId the node that relays for that client.
   * @param clients how many there are.
   */
  default void onClientPathBroken(
      String responseChannel, int primaryId, int standbyId, int clients) {}

  /** No client depends on the relay any more. Apply thread. */
  default void onClientPathsRestored() {}

  /**
   * Two nodes have different digests at one sequence. The operation that made the difference came
   * after {@code agreedSequence}, the last at which another node's digest was the same; 0 if none
   * was in this life.
   */
  void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest);
}
