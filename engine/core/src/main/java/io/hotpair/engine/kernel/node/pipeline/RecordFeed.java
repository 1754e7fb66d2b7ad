package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.DirectBuffer;

/**
 * Feeds the primary's live and catch-up records into a standby's ring. It accepts only a record
 * that directly follows the standby's journal. A corrupt record is ignored, and catch-up fills the
 * resulting gap. Used on the sequencing thread.
 */
final class RecordFeed {
  private static final long NOT_AN_EPOCH_START = -1;

  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final SlotPublisher publisher;
  private final StageObserver observer;
  private final RecordFlyweight record = new RecordFlyweight();
  private final EpochStartDecoder epochStart = new EpochStartDecoder();
  private long inProcessSequence;

  RecordFeed(OperationRing ring, ReplicaProtocol protocol, StageObserver observer) {
    this.ring = ring;
    this.protocol = protocol;
    this.observer = observer;
    publisher = new SlotPublisher(ring);
  }

  /**
   * Handles a record from the live stream. The buffer is valid only during the call. Returns false
   * if the ring is full, in which case the caller must retry with the same record.
   */
  boolean onLive(DirectBuffer buffer, int offset, int length) {
    if (ring.freeForRecords() == 0) {
      return false;
    }
    if (isValid(buffer, offset, length)
        && protocol.judge(record.epoch(), record.sequence(), previousEpoch())) {
      take();
    }
    return true;
  }

  /**
   * Handles a catch-up record, which the primary has read from its journal. Returns false if the
   * ring is full, in which case the caller must retry with the same record.
   */
  boolean onCatchUp(long viewEpoch, DirectBuffer buffer, int offset, int length) {
    if (ring.freeForRecords() == 0) {
      return false;
    }
    if (isValid(buffer, offset, length)
        && protocol.judgeCatchUp(viewEpoch, record.epoch(), record.sequence(), previousEpoch())) {
      take();
    }
    return true;
  }

  private boolean isValid(DirectBuffer buffer, int offset, int length) {
    RecordCheck check = record.wrap(buffer, offset, length).verify();
    return check == RecordCheck.OK
        && record.payloadLength() <= ring.maxPayloadLength()
        && record.payloadLength() >= minPayloadLength(record.kind());
  }

  private static int minPayloadLength(RecordKind kind) {
    return kind == RecordKind.EPOCH_START ? EpochStartDecoder.BLOCK_LENGTH : 0;
  }

  private long previousEpoch() {
    if (record.kind() != RecordKind.EPOCH_START) {
      return NOT_AN_EPOCH_START;
    }
    return epochStart
        .wrap(
            record.buffer(),
            record.payloadOffset(),
            EpochStartDecoder.BLOCK_LENGTH,
            EpochStartDecoder.SCHEMA_VERSION)
        .previousEpoch();
  }

  private void take() {
    // The ring had room a moment ago, but an in-process client may have claimed the last slot
    // since. The record is then treated as lost, and catch-up fetches it again.
    if (publisher.record(record, false)) {
      observer.on(
          StageObserver.Stage.RECEIVED,
          record.sessionId(),
          record.clientSequence(),
          record.sequence());
      protocol.onTaken(record.epoch(), record.sequence());
      if (record.sessionId() < 0) {
        inProcessSequence = record.sequence();
      }
    }
  }

  /**
   * Returns the sequence of the last record from a client in the primary's process. Such a client
   * gets its answer from the primary.
   */
  long inProcessSequence() {
    return inProcessSequence;
  }
}
