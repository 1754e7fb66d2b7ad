package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import java.util.function.LongSupplier;

/**
 * Sends a standby's append position to the other nodes (P5). A primary sends its own only if a
 * standby with forced durability waits for it (D1). Runs on the sequencing thread.
 *
 * <p>In a two-node view, the hot standby can commit and answer without waiting for anyone. Its ack
 * only allows the primary to apply the record, too. The standby therefore delays acks briefly, so
 * that one ack covers many records and all three processes handle fewer datagrams.
 *
 * <p>An ack is not delayed if a client waits for it. That is the case with more than two nodes,
 * where the other nodes need the ack to commit. It is also the case for a client in the primary's
 * process, which gets its answer from the primary.
 */
final class AckSender {
  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final StageObserver observer;
  private final LongSupplier awaited;
  private final long holdNs;
  private long ackedEpoch;
  private long ackedSequence;
  private long waitingSinceNs;
  private boolean isWaiting;

  AckSender(
      ReplicaProtocol protocol,
      PeerOutput output,
      StageObserver observer,
      LongSupplier awaited,
      long holdNs) {
    this.awaited = awaited;
    this.protocol = protocol;
    this.output = output;
    this.observer = observer;
    this.holdNs = holdNs;
  }

  /**
   * Sends an ack if one is due. Call this only while the node holds the EpochStart record of the
   * current epoch, because its position is not valid before that (P6).
   */
  void onDuty(long nowNs) {
    long held = protocol.position().held();
    long epoch = protocol.view().epoch();
    boolean isWanted =
        (protocol.isFollowing() && !protocol.isInactive())
            || protocol.forced().isAckAwaited(protocol.view());
    if (!isWanted || (held == ackedSequence && epoch == ackedEpoch)) {
      isWaiting = false;
      return;
    }
    if (!isWaiting) {
      isWaiting = true;
      waitingSinceNs = nowNs;
    }
    assert protocol.holdsEpochStart() : "only an aligned journal is acknowledged";
    assert epoch != ackedEpoch || held > ackedSequence : "acks only rise within an epoch";
    boolean isDelayed = mayDelay(epoch) && nowNs - waitingSinceNs < holdNs;
    assert protocol.committed() <= held : "a node commits only what it holds";
    if (!isDelayed && output.ack(epoch, held, protocol.committed())) {
      observer.on(StageObserver.Stage.ACKED, 0, 0, held);
      ackedSequence = held;
      ackedEpoch = epoch;
      isWaiting = false;
    }
  }

  /** A heartbeat counts as an ack, so it replaces one that may be delayed. */
  void onHeartbeat() {
    long held = protocol.position().held();
    if (isWaiting && mayDelay(protocol.view().epoch())) {
      observer.on(StageObserver.Stage.ACKED, 0, 0, held);
      ackedSequence = held;
      isWaiting = false;
    }
  }

  /**
   * Returns whether the ack may be delayed: the view has two members, the primary already has an
   * ack for this epoch, and neither an in-process client nor the next {@link GroupCommit} is
   * waiting.
   */
  private boolean mayDelay(long epoch) {
    return epoch == ackedEpoch
        && !protocol.forced().isAwaitingPrimary()
        && awaited.getAsLong() <= ackedSequence
        && protocol.role() == NodeRole.HOT
        && protocol.view().members().size() == 2;
  }

  /**
   * Resets the acked position after the journal was truncated or replaced, so that new records are
   * acked again.
   */
  void onJournalTruncated() {
    ackedSequence = 0;
  }
}
