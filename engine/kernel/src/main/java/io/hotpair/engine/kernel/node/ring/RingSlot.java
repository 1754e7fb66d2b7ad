package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.model.PositionRequest;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RunLayout;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One slot of the ring. A slot holds a record, or a {@linkplain RunLayout run} of a remote client's
 * operations (T4). The fields are those of the first record. A record's header is encoded only if
 * the record cannot be part of a batch. The sequencing thread owns a record until it is committed.
 * After that, the record is read-only.
 */
public final class RingSlot implements Operation, RecordFields {
  /** This slot's own memory. A run also uses that of the slots before it. */
  private final UnsafeBuffer own;

  private UnsafeBuffer buffer;
  private int payloadOffset;
  private long firstPosition;
  private long lastPosition;
  private int count;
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

  RingSlot(UnsafeBuffer own) {
    this.own = own;
    buffer = own;
  }

  UnsafeBuffer own() {
    return own;
  }

  /** Gives the slot its positions, one for each record, and the place of the first payload. */
  void claimed(long first, long last, UnsafeBuffer memory, int offset) {
    firstPosition = first;
    lastPosition = last;
    count = (int) (last - first + 1);
    payloadOffset = offset;
    buffer = memory;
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

  /** Copies a sequenced record or run into the slot. */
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
    buffer.putBytes(payloadOffset, record.buffer(), record.payloadOffset(), record.runLength());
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

  /**
   * Discards the records after the first {@code kept}, which must be committed. The apply thread
   * may be among those, but reaches no other before it has seen a later commit position.
   */
  public void keepOnly(int kept) {
    assert kept > 0 && kept < count : "a truncation splits a run";
    count = kept;
  }

  public long firstPosition() {
    return firstPosition;
  }

  public long lastPosition() {
    return lastPosition;
  }

  /** Returns the index of the record at a position. From {@link #count} on, it is discarded. */
  public int indexOf(long position) {
    return (int) (position - firstPosition);
  }

  @Override
  public int count() {
    return count;
  }

  public long lastSequence() {
    return sequence + count - 1;
  }

  /** Returns whether this slot is journaled, and has a record that follows the given one. */
  public boolean isJournaledBeyond(long sequence) {
    return state() == SlotState.JOURNALED && lastSequence() > sequence;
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
    return payloadOffset;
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

  /** Returns the buffer that holds the payload. A lone record has room for its header before it. */
  @Override
  public UnsafeBuffer buffer() {
    return buffer;
  }

  @Override
  public int offset() {
    return payloadOffset;
  }

  @Override
  public int length() {
    return kind == RecordKind.OPERATION
        ? LinkSession.operationLength(sessionId, payloadLength)
        : payloadLength;
  }
}
