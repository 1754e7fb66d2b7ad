package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.LinkPosition;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import org.agrona.DirectBuffer;

/** Publishes one link's records for sequencing. Used on the sequencing thread. */
final class LinkRecords {
  private final String source;
  private final long sessionId;
  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final SlotPublisher publisher;
  private final LinkPosition position;
  private final LinkPace pace;

  /** The last slot that may change the position. */
  private long awaitedSlot;

  /** Half of the slots that the link may fill. At most two such batches are in the ring. */
  private int batchSize;

  private int batchCount;
  private long earlierBatchEnd = -1;

  LinkRecords(String source, OperationRing ring, ReplicaProtocol protocol) {
    this.source = source;
    this.ring = ring;
    this.protocol = protocol;
    sessionId = LinkSession.idOf(source);
    publisher = new SlotPublisher(ring);
    pace = new LinkPace(ring.capacities().get(Capacity.LINK_BURST));
    position = ring.linkPositions().of(sessionId);
  }

  /** Returns the link's component and stream. */
  String source() {
    return source;
  }

  LinkPosition position() {
    return position;
  }

  Capacities capacities() {
    return ring.capacities();
  }

  LinkPace pace() {
    return pace;
  }

  /** Makes {@link #isReady} false until the ring's current records are journaled. */
  void awaitRing() {
    awaitedSlot = ring.lastPublished();
  }

  /**
   * Returns whether the link's session is open, and its position includes all that the link has
   * published. A primary opens the session if necessary.
   */
  boolean isReady() {
    if (ring.journaled().get() < awaitedSlot) {
      return false;
    }
    boolean isOpen = ring.clientSequences().last(sessionId) != ClientSequences.UNKNOWN;
    if (!isOpen && protocol.isSequencing()) {
      await(publisher.sessionOpen(sessionId, 0, source));
    }
    return isOpen;
  }

  /** Binds the link to its source's cluster, unless this node is no primary or has no room now. */
  void bind(long clusterId) {
    if (protocol.isSequencing()) {
      await(publisher.sessionName(sessionId, LinkSession.binding(clusterId)));
    }
  }

  /** Sets how many slots the link's outputs may fill. With 0, they wait at the source. */
  void limitTo(int slots) {
    batchSize = slots / 2;
  }

  /** Returns false if this node is no primary, or has no room now. */
  boolean output(long number, DirectBuffer buffer, int length) {
    if (protocol.isSequencing()
        && pace.allowsOutput()
        && isWithinLimit()
        && await(publisher.operation(sessionId, number, buffer, 0, length))) {
      batchCount++;
      pace.onOutput();
      return true;
    }
    return false;
  }

  private boolean isWithinLimit() {
    if (batchCount >= batchSize && ring.applied().get() >= earlierBatchEnd) {
      earlierBatchEnd = awaitedSlot;
      batchCount = 0;
    }
    return batchCount < batchSize;
  }

  /** Returns false if this node is no primary, or has no room now. */
  boolean move(LinkMove move) {
    assert move.formerNumber() == position.number()
        : "a move applies only to the position of its plan (K3)";
    return protocol.isSequencing() && await(publisher.linkMove(sessionId, move));
  }

  private boolean await(boolean isPublished) {
    if (isPublished) {
      awaitRing();
    }
    return isPublished;
  }

  int maxOperationLength() {
    return ring.maxPayloadLength();
  }
}
