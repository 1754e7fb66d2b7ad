package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.journal.Journal;
import java.util.function.LongSupplier;

/**
 * Tells the other nodes what a follower holds (P5). Sequencing thread.
 *
 * <p>The hot node of a pair knows by itself what is committed and answers at once; its ack only
 * lets the primary apply, too. So it holds acks back for a moment, and many records share one:
 * fewer datagrams for three processes. None is held where somebody waits for it: with more nodes
 * the others' commits do, and a client in the primary's process, which has its answer from there.
 */
final class AckSender {
  private final Journal journal;
  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final StageObserver observer;
  private final LongSupplier awaited;
  private final long holdNs;
  private long ackedEpoch;
  private long ackedHeld;
  private long waitingSinceNs;
  private boolean isWaiting;

  AckSender(
      Journal journal,
      ReplicaProtocol protocol,
      PeerOutput output,
      StageObserver observer,
      LongSupplier awaited,
      long holdNs) {
    this.awaited = awaited;
    this.journal = journal;
    this.protocol = protocol;
    this.output = output;
    this.observer = observer;
    this.holdNs = holdNs;
  }

  /** Sends an ack if it is time. Only while what the journal holds counts as held (P6). */
  void onDuty(long nowNs) {
    long held = journal.lastSequence();
    long epoch = protocol.view().epoch();
    if (!protocol.isFollowing() || (held == ackedHeld && epoch == ackedEpoch)) {
      isWaiting = false;
      return;
    }
    if (!isWaiting) {
      isWaiting = true;
      waitingSinceNs = nowNs;
    }
    boolean isHeldBack = isAwaitedByNobody(epoch) && nowNs - waitingSinceNs < holdNs;
    if (!isHeldBack && output.ack(epoch, held, protocol.committed())) {
      observer.on(StageObserver.Stage.ACKED, 0, 0, held);
      ackedHeld = held;
      ackedEpoch = epoch;
      isWaiting = false;
    }
  }

  /** Whether nobody waits for it, and the primary of a pair knows this node. */
  private boolean isAwaitedByNobody(long epoch) {
    return epoch == ackedEpoch
        && awaited.getAsLong() <= ackedHeld
        && protocol.role() == NodeRole.HOT
        && protocol.view().members().size() == 2;
  }

  /** The journal was cut, or begun anew: whatever it comes to hold is news. */
  void onCut() {
    ackedHeld = 0;
  }
}
