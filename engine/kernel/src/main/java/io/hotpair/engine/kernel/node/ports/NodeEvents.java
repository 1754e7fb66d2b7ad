package io.hotpair.engine.kernel.node.ports;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.membership.BlockedUpgrade;
import io.hotpair.engine.kernel.node.membership.NodeState;
import io.hotpair.engine.protocol.View;
import java.util.function.LongConsumer;

/**
 * A listener for infrequent node events, used for logging and in tests. Methods are called on the
 * sequencing thread unless they state otherwise, and must not block.
 */
public interface NodeEvents {
  /** Returns the observer of the pipeline stages. The node calls this once. */
  default StageObserver stages() {
    return StageObserver.NONE;
  }

  /**
   * Returns the consumer of operation latencies, in nanoseconds. The node calls this once, and
   * calls the consumer on the apply thread.
   */
  default LongConsumer waits() {
    return ns -> {};
  }

  /** Returns the consumer of sampled stage times. The node calls this once. */
  default StageTimes stageTimes() {
    return StageTimes.NONE;
  }

  /**
   * Called on the apply thread when the service has thrown from {@code onQuery} and the query was
   * refused.
   */
  default void onQueryFailed(Throwable error) {}

  /**
   * Called on the apply thread when the service has applied an operation, but has returned an
   * impossible length.
   *
   * @param mistake a phrase that starts with "returns".
   */
  default void onInvalidAnswerLength(String mistake) {}

  /** Called when the node has installed a view. */
  default void onView(View view, NodeRole role) {}

  /** Called when the node's lifecycle state changes. */
  default void onState(NodeState state) {}

  /** Called when this node was removed again, and must keep up for a while before it rejoins. */
  default void onProbation(long lengthNs) {}

  /** Called when this node starts sequencing as the new primary. */
  default void onSequencing(long epoch, long firstSequence) {}

  /**
   * Called when this node, as the new primary, has applied the first record after the start of its
   * epoch.
   */
  default void onAnswering(long epoch) {}

  /** Called when all records that were in the journal at startup have entered the pipeline. */
  default void onReplayed(long lastSequence) {}

  /** Called when records that the new primary does not have were truncated from the journal. */
  default void onJournalTruncated(long lastSequence, long formerLastSequence) {}

  /** Called when a snapshot from the primary has replaced this node's state and journal. */
  default void onSnapshotInstalled(long sequence) {}

  /** Called when the primary cannot read a record that a joining replica has requested. */
  default void onUnreadableRecord(String reason) {}

  /**
   * Called when the primary cannot read an output that a joining replica has requested. The replica
   * joins without that output and all earlier outputs.
   */
  default void onUnreadableOutput(String reason) {}

  /** Called on the apply thread when replay finds a corrupt output, and writes it again. */
  default void onCorruptOutputReplaced(String reason) {}

  /**
   * Called with each new view once the journal has more than half of the maximum number of epochs.
   */
  default void onManyEpochs(int limit) {}

  /** Called when a journaled record has changed the rules version. */
  default void onRules(RuleVersions inForce) {}

  /** Called when the set of nodes that block a rules upgrade changes. */
  default void onRulesAwaited(BlockedUpgrade awaited) {}

  /** Called when a link has stopped delivering operations. The reason includes the remedy. */
  default void onLinkStopped(String source, String reason) {}

  /** Called when a link that has no output yet starts after those that its source has deleted. */
  default void onLinkSkipped(String source, long from, long to) {}

  /** Called when a stopped link works again, or this node has left the view. */
  default void onLinkStopEnded(String source) {}

  /**
   * Called on the apply thread when messages from some clients reach the primary only through a
   * standby's relay.
   *
   * @param responseChannel the response channel of one affected client, as an example.
   * @param standbyId the node that relays for that client.
   * @param clients the number of affected clients.
   */
  default void onClientPathBroken(
      String responseChannel, int primaryId, int standbyId, int clients) {}

  /**
   * Called on the apply thread when no client needs a standby to relay its messages to the primary
   * any more.
   */
  default void onClientPathsRestored() {}

  /**
   * Called when this node and a peer have different digests at the same sequence.
   *
   * @param agreedSequence the last sequence at which a peer's digest matched, or 0 if none has
   *     matched since this process started. The divergence began after this sequence.
   */
  void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest);
}
