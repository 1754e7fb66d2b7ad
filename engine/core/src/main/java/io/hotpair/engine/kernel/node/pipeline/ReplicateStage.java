package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotState;
import org.agrona.concurrent.NanoClock;

/**
 * Sends the primary's journaled records to the other members, and to a joining replica that is
 * nearly caught up. Runs on the sequencing thread.
 *
 * <p>Nothing is sent if there is no such receiver. A replica that is far behind gets all its
 * records through catch-up, and would only have to discard the live ones.
 *
 * <p>A record that stays back-pressured for too long is skipped, so that a blocked network cannot
 * stall the ring forever. Standbys detect the gap and fill it through catch-up.
 */
final class ReplicateStage {
  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final NanoClock clock;
  private final StageObserver observer;
  private final long skipAfterNs;
  private final CycleBudget turn;
  private long position;
  private boolean isStalled;
  private long stalledSinceNs;

  /** Creates a stage that skips a record after {@code skipAfterNs} of back pressure. */
  ReplicateStage(
      OperationRing ring,
      ReplicaProtocol protocol,
      long skipAfterNs,
      CycleBudget turn,
      NodePorts ports) {
    this.ring = ring;
    this.protocol = protocol;
    this.skipAfterNs = skipAfterNs;
    this.turn = turn;
    output = ports.network();
    clock = ports.clocks().monotonic();
    observer = ports.events().stages();
    position = ring.replicated().get();
  }

  /**
   * Sends journaled records until the time limit for this duty cycle is reached. Returns the number
   * of slots processed.
   */
  int poll() {
    return poll(false);
  }

  /** Sends all journaled records, ignoring the time limit. */
  int pollAll() {
    return poll(true);
  }

  private int poll(boolean isUnlimited) {
    long journaled = ring.journaled().get();
    long first = position;
    boolean hasListener = protocol.hasListener();
    while (position < journaled && (isUnlimited || position == first || !turn.isOver())) {
      RingSlot slot = ring.slot(position + 1);
      boolean isToBeSent =
          hasListener
              && slot.state() == SlotState.JOURNALED
              && slot.epoch() == protocol.view().epoch();
      if (isToBeSent) {
        assert protocol.isSequencing() : "only the primary replicates";
        if (output.record(slot.buffer(), 0, slot.recordLength())) {
          observer.on(
              StageObserver.Stage.SENT, slot.sessionId(), slot.clientSequence(), slot.sequence());
        } else if (!isSkipDue()) {
          break;
        }
      }
      isStalled = false;
      position++;
    }
    if (position != first) {
      ring.replicated().set(position);
    }
    return (int) (position - first);
  }

  private boolean isSkipDue() {
    long nowNs = clock.nanoTime();
    if (!isStalled) {
      isStalled = true;
      stalledSinceNs = nowNs;
    }
    return nowNs - stalledSinceNs >= skipAfterNs;
  }
}
