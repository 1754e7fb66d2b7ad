package io.hotpair.journal.record;

import io.hotpair.journal.sbe.RecordKind;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the operations that a {@link BatchWriter} has packed. The accessors refer to the current
 * one.
 */
public final class BatchReader extends PackReader implements RecordFields {
  private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
  private final RecordWriter writer = new RecordWriter();
  private final UnsafeBuffer record =
      new UnsafeBuffer(new byte[RecordLayout.recordLength(PackLayout.MAX_PAYLOAD_LENGTH)]);
  private long epoch;
  private long timestampNs;
  private long sessionId;
  private long clientSequence;
  private int count;

  public BatchReader() {
    super(PackLayout.OPERATIONS);
  }

  @Override
  void begin() {
    buffer.wrap(bytes);
    epoch = varint();
    timestampNs = 0;
    sessionId = 0;
    clientSequence = 0;
    count = 1;
  }

  @Override
  void readFields() {
    long lengthAndFlag = varint();
    sequence += count;
    clientSequence += count;
    count = 1;
    if ((lengthAndFlag & 1) != 0) {
      sessionId = PackLayout.unzigzag(varint());
      clientSequence = varint();
    }
    timestampNs += varint();
    readPayload(lengthAndFlag >>> 1);
  }

  /**
   * Makes the current operation the start of a {@linkplain RunLayout run}, with as many of the next
   * operations as belong to it. {@link #next} continues after the run.
   */
  public void extendToRun(int maxCount, int maxPayloadLength) {
    if (payloadLength <= maxPayloadLength) {
      count += passRun(maxCount - count, maxPayloadLength);
    }
  }

  @Override
  public int count() {
    return count;
  }

  @Override
  public int runLength() {
    return index() - payloadOffset;
  }

  @Override
  public DirectBuffer record() {
    System.arraycopy(
        bytes, payloadOffset, record.byteArray(), RecordLayout.PAYLOAD_OFFSET, payloadLength);
    writer.complete(record, this);
    return record;
  }

  @Override
  public int recordLength() {
    return RecordLayout.recordLength(payloadLength);
  }

  @Override
  public RecordKind kind() {
    return RecordKind.OPERATION;
  }

  @Override
  public long epoch() {
    return epoch;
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
  public DirectBuffer buffer() {
    return buffer;
  }

  @Override
  public int payloadOffset() {
    return payloadOffset;
  }

  @Override
  public int payloadLength() {
    return payloadLength;
  }
}
