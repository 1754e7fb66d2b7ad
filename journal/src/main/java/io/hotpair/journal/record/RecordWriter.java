package io.hotpair.journal.record;

import io.hotpair.journal.sbe.MessageHeaderEncoder;
import io.hotpair.journal.sbe.RecordEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes records without allocating. The pipeline writes a record in up to three steps:
 *
 * <ol>
 *   <li>{@code encode} writes the data from the client.
 *   <li>{@link #stamp} adds the epoch, sequence number and timestamp.
 *   <li>{@link #seal} adds the checksum.
 * </ol>
 *
 * <p>Not thread-safe. To stamp and seal on another thread, {@link #wrap} the record with a separate
 * writer.
 */
public final class RecordWriter {
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final RecordEncoder record = new RecordEncoder();
  private final Checksum checksum = new Checksum();
  private MutableDirectBuffer buffer;
  private int offset;
  private int length;

  /**
   * Encodes a record without touching its payload. The caller writes the payload at {@link
   * RecordLayout#PAYLOAD_OFFSET} within the record, before or after this call. The epoch, sequence
   * number, timestamp and checksum are set to 0.
   *
   * @param at the index in {@code target} at which the record starts.
   * @param sessionId the client's session id, or 0 for Hotpair's own records.
   * @param clientSequence the client sequence, or a timer's correlation id.
   * @param payloadLength the payload length in bytes, from 0 to 16 MiB.
   * @return the length of the record in bytes.
   */
  public int encode(
      MutableDirectBuffer target,
      int at,
      RecordKind kind,
      long sessionId,
      long clientSequence,
      int payloadLength) {
    if (payloadLength < 0 || payloadLength > RecordFlyweight.MAX_PAYLOAD_LENGTH) {
      throw new IllegalArgumentException(
          "the payload has "
              + payloadLength
              + " bytes, but must have 0 to "
              + RecordFlyweight.MAX_PAYLOAD_LENGTH);
    }
    buffer = target;
    offset = at;
    length = RecordLayout.recordLength(payloadLength);
    record
        .wrapAndApplyHeader(target, at, header)
        .checksum(0)
        .kind(kind)
        .flags((short) 0)
        .reserved(0)
        .epoch(0)
        .sequence(0)
        .timestampNs(0)
        .sessionId(sessionId)
        .clientSequence(clientSequence);
    target.putInt(at + RecordLayout.PAYLOAD_LENGTH_OFFSET, payloadLength, ByteOrder.LITTLE_ENDIAN);
    return length;
  }

  /**
   * Encodes a record and copies its payload. The epoch, sequence number, timestamp and checksum are
   * set to 0.
   *
   * @param at the index in {@code target} at which the record starts.
   * @param sessionId the client's session id, or 0 for Hotpair's own records.
   * @param clientSequence the client sequence, or a timer's correlation id.
   * @param payloadLength the payload length in bytes, from 0 to 16 MiB.
   * @return the length of the record in bytes.
   */
  public int encode(
      MutableDirectBuffer target,
      int at,
      RecordKind kind,
      long sessionId,
      long clientSequence,
      DirectBuffer payload,
      int payloadOffset,
      int payloadLength) {
    encode(target, at, kind, sessionId, clientSequence, payloadLength);
    target.putBytes(at + RecordLayout.PAYLOAD_OFFSET, payload, payloadOffset, payloadLength);
    return length;
  }

  /** Encodes and seals a record at index 0 of a buffer that has the record's payload in place. */
  public void complete(MutableDirectBuffer target, RecordFields fields) {
    encode(
        target,
        0,
        fields.kind(),
        fields.sessionId(),
        fields.clientSequence(),
        fields.payloadLength());
    stamp(fields.epoch(), fields.sequence(), fields.timestampNs()).seal();
  }

  /** Points this writer at an encoded record, so that the record can be stamped and sealed. */
  public RecordWriter wrap(MutableDirectBuffer target, int at, int recordLength) {
    buffer = target;
    offset = at;
    length = recordLength;
    record.wrap(target, at + RecordLayout.BLOCK_OFFSET);
    return this;
  }

  /**
   * Sets the record's epoch, sequence number and timestamp. Call {@link #seal} afterwards.
   *
   * @param timestampNs nanoseconds since 1970-01-01T00:00Z.
   */
  public RecordWriter stamp(long epoch, long sequence, long timestampNs) {
    record.epoch(epoch).sequence(sequence).timestampNs(timestampNs);
    return this;
  }

  /** Computes and stores the checksum. The record must not change afterwards. */
  public void seal() {
    record.checksum(Integer.toUnsignedLong(checksum.ofRecord(buffer, offset, length)));
  }

  /** Returns the length in bytes of the record that was last encoded or wrapped. */
  public int length() {
    return length;
  }
}
