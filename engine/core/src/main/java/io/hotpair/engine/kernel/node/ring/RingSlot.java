package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.model.PositionRequest;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One slot of the ring. A slot holds a record's fields and payload. Its header is encoded only if
 * the record cannot be part of a batch. The sequencing thread owns the slot until the record is
 * committed. After that, the slot is read-only.
 */
public final class RingSlot implements Operation, RecordFields {
  private final UnsafeBuffer buffer;
  private SlotState state = SlotState.DROPPED;
  private RecordKind kind = RecordKind.NULL_VAL;
  private long epoch;
  private long sequence;
  private long timestampNs;
  private long sessionId;
  private long clientSequence;
  private int payloadLength;
  private boolean isPossibleRepeat;
  private @Nullable PositionRequest positionRequest;

  RingSlot(UnsafeBuffer buffer) {
    this.buffer = buffer;
  }

  /**
   * Prepares the slot for a record that the primary will sequence. The caller writes the payload at
   * {@link #offset}.
   */
  void unsequenced(RecordKind recordKind, long session, long clientNumber, int length) {
    state = SlotState.UNSEQUENCED;
    kind = recordKind;
    epoch = 0;
    sequence = 0;
    timestampNs = 0;
    sessionId = session;
    clientSequence = clientNumber;
    payloadLength = length;
    isPossibleRepeat = false;
  }

  /** Sets the earliest timestamp that the primary may assign to the record. */
  void leastTime(long leastTimeNs) {
    timestampNs = leastTimeNs;
  }

  /** Copies a sequenced record into the slot. */
  void record(RecordFields record, boolean isReplayed) {
    state = isReplayed ? SlotState.REPLAYED : SlotState.SEQUENCED;
    kind = record.kind();
    epoch = record.epoch();
    sequence = record.sequence();
    timestampNs = record.timestampNs();
    sessionId = record.sessionId();
    clientSequence = record.clientSequence();
    payloadLength = record.payloadLength();
    isPossibleRepeat = isReplayed;
    buffer.putBytes(
        RecordLayout.PAYLOAD_OFFSET, record.buffer(), record.payloadOffset(), payloadLength);
  }

  /** Makes the slot a local request to resend an operation's answer. */
  void repeatRequest(long session, long clientNumber) {
    unsequenced(RecordKind.NULL_VAL, session, clientNumber, 0);
    state = SlotState.LOCAL;
  }

  /** Makes the slot a marker at which a snapshot replaces the state. */
  void snapshot(long lastSequence) {
    unsequenced(RecordKind.NULL_VAL, 0, 0, 0);
    state = SlotState.SNAPSHOT;
    sequence = lastSequence;
  }

  /** Sets the epoch, sequence and timestamp that the primary has assigned. */
  public void sequenced(long recordEpoch, long recordSequence, long recordTimestampNs) {
    epoch = recordEpoch;
    sequence = recordSequence;
    timestampNs = recordTimestampNs;
  }

  public void state(SlotState next) {
    assert state.mayBecome(next) : "a slot only moves forward";
    state = next;
  }

  public void possibleRepeat(boolean isRepeat) {
    isPossibleRepeat = isRepeat;
  }

  void positionRequest(@Nullable PositionRequest value) {
    positionRequest = value;
  }

  /** Returns the position that a query asks for, or null. Valid only for a LOCAL query. */
  public @Nullable PositionRequest positionRequest() {
    return positionRequest;
  }

  public SlotState state() {
    return state;
  }

  @Override
  public RecordKind kind() {
    return kind;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  public int recordLength() {
    return RecordLayout.recordLength(payloadLength);
  }

  @Override
  public int payloadOffset() {
    return RecordLayout.PAYLOAD_OFFSET;
  }

  @Override
  public int payloadLength() {
    return payloadLength;
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public long timestampNs() {
    return timestampNs;
  }

  @Override
  public long sessionId() {
    return sessionId;
  }

  @Override
  public long clientSequence() {
    return clientSequence;
  }

  @Override
  public boolean possibleRepeat() {
    return isPossibleRepeat;
  }

  /** Returns the buffer that holds the payload, after room for the record's header. */
  @Override
  public UnsafeBuffer buffer() {
    return buffer;
  }

  @Override
  public int offset() {
    return RecordLayout.PAYLOAD_OFFSET;
  }

  @Override
  public int length() {
    return kind == RecordKind.OPERATION
        ? LinkSession.operationLength(sessionId, payloadLength)
        : payloadLength;
  }
}
