package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.journal.record.BatchReader;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFields;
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

  /** Replaces the sender's epoch for the live stream, whose frames carry none. */
  private static final long LIVE = Long.MIN_VALUE;

  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final SlotPublisher publisher;
  private final StageObserver observer;
  private final RecordFlyweight record = new RecordFlyweight();
  private final EpochStartDecoder epochStart = new EpochStartDecoder();
  private final BatchReader batch = new BatchReader();
  private long inProcessSequence;
  private long receivedBytes;
  private long receivedRecords;

  RecordFeed(OperationRing ring, ReplicaProtocol protocol, StageObserver observer) {
    this.ring = ring;
    this.protocol = protocol;
    this.observer = observer;
    publisher = new SlotPublisher(ring);
  }

  /**
   * Handles a record or a batch from the live stream. The buffer is valid only during the call.
   * Returns false if the ring is full, in which case the caller must retry with the same bytes.
   */
  boolean onLive(DirectBuffer buffer, int offset, int length) {
    return onFrame(LIVE, buffer, offset, length);
  }

  /** Like {@link #onLive}, for what the primary of {@code viewEpoch} has read from its journal. */
  boolean onCatchUp(long viewEpoch, DirectBuffer buffer, int offset, int length) {
    return onFrame(viewEpoch, buffer, offset, length);
  }

  private boolean onFrame(long viewEpoch, DirectBuffer buffer, int offset, int length) {
    if (ring.freeForRecords() == 0) {
      return false;
    }
    if (PackLayout.isPack(buffer, offset, length)) {
      return onBatch(viewEpoch, buffer, offset, length);
    }
    if (isValid(buffer, offset, length) && isNext(viewEpoch, record, previousEpoch())) {
      return take(record);
    }
    return true;
  }

  /** A full ring can split a batch. In the retry, the first part counts as duplicates. */
  private boolean onBatch(long viewEpoch, DirectBuffer buffer, int offset, int length) {
    batch.load(buffer, offset, length);
    while (batch.next() && batch.payloadLength() <= ring.maxPayloadLength()) {
      if (!isNext(viewEpoch, batch, NOT_AN_EPOCH_START)) {
        continue;
      }
      // Links and in-process clients need a callback per record.
      if (SessionIds.isRemote(batch.sessionId())) {
        batch.extendToRun((int) ring.freeForRecords(), ring.maxLengthInRun());
      }
      if (!take(batch)) {
        return false;
      }
    }
    return true;
  }

  private boolean isNext(long viewEpoch, RecordFields next, long previousEpoch) {
    return viewEpoch == LIVE
        ? protocol.judge(next.epoch(), next.sequence(), previousEpoch)
        : protocol.judgeCatchUp(viewEpoch, next.epoch(), next.sequence(), previousEpoch);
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

  /** Returns false if the ring is full. */
  private boolean take(RecordFields next) {
    assert !protocol.isSequencing() : "a primary takes no other node's records";
    assert next.sequence() > protocol.committed() : "a committed record is not taken again";
    if (!publisher.record(next, false)) {
      return false;
    }
    StageObserver.onEach(
        observer,
        StageObserver.Stage.RECEIVED,
        next.sessionId(),
        next.clientSequence(),
        next.sequence(),
        next.count());
    protocol.onTaken(next.epoch(), next.sequence(), next.count());
    receivedBytes += next.runLength();
    receivedRecords += next.count();
    if (SessionIds.isInProcess(next.sessionId())) {
      inProcessSequence = next.sequence();
    }
    return true;
  }

  /**
   * Returns the sequence of the last record from a client in the primary's process. Such a client
   * gets its answer from the primary.
   */
  long inProcessSequence() {
    return inProcessSequence;
  }

  long receivedBytes() {
    return receivedBytes;
  }

  long receivedRecords() {
    return receivedRecords;
  }
}
