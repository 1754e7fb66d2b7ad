package io.hotpair.journal.record;

import io.hotpair.journal.sbe.BytesDecoder;
import io.hotpair.journal.sbe.MessageHeaderDecoder;
import io.hotpair.journal.sbe.RecordDecoder;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Reads an encoded record in place. {@link #wrap} does not validate the record. If the bytes come
 * from a disk or the network, call {@link #verify} before any accessor. Not thread-safe. It does
 * not allocate.
 */
public final class RecordFlyweight implements RecordFields {
  /** The maximum payload length of a record in bytes. */
  public static final int MAX_PAYLOAD_LENGTH = (int) BytesDecoder.lengthMaxValue();

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final RecordDecoder record = new RecordDecoder();
  private final Checksum checksum = new Checksum();
  private DirectBuffer buffer;
  private int offset;
  private int length;

  /** Returns whether an encoded record belongs to an output log. The record is not verified. */
  public static boolean isOutput(DirectBuffer source, int at, int recordLength) {
    int kindOffset = RecordLayout.BLOCK_OFFSET + RecordDecoder.kindEncodingOffset();
    return recordLength >= RecordLayout.PAYLOAD_OFFSET
        && !PackLayout.isPack(source, at, recordLength)
        && source.getByte(at + kindOffset) == RecordKind.OUTPUT.value();
  }

  /** Points this flyweight at the record that starts at index {@code at}. */
  public RecordFlyweight wrap(DirectBuffer source, int at, int recordLength) {
    buffer = source;
    offset = at;
    length = recordLength;
    header.wrap(source, at);
    record.wrap(
        source,
        at + RecordLayout.BLOCK_OFFSET,
        RecordDecoder.BLOCK_LENGTH,
        RecordDecoder.SCHEMA_VERSION);
    return this;
  }

  /**
   * Verifies the record's header, lengths and checksum.
   *
   * @return OK, or the first check that failed.
   */
  public RecordCheck verify() {
    if (length < RecordLayout.PAYLOAD_OFFSET) {
      return RecordCheck.TOO_SHORT;
    }
    if (header.schemaId() != RecordDecoder.SCHEMA_ID
        || header.templateId() != RecordDecoder.TEMPLATE_ID) {
      return RecordCheck.WRONG_SCHEMA;
    }
    if (header.version() != RecordDecoder.SCHEMA_VERSION) {
      return RecordCheck.WRONG_VERSION;
    }
    if (header.blockLength() != RecordDecoder.BLOCK_LENGTH
        || payloadLength() != length - RecordLayout.PAYLOAD_OFFSET) {
      return RecordCheck.WRONG_LENGTH;
    }
    if ((int) record.checksum() != checksum.ofRecord(buffer, offset, length)) {
      return RecordCheck.BAD_CHECKSUM;
    }
    short kind = record.kindRaw();
    return kind < RecordKind.OPERATION.value() || kind > RecordKind.LINK_MOVE.value()
        ? RecordCheck.WRONG_SCHEMA
        : RecordCheck.OK;
  }

  /** Returns the kind of record. */
  @Override
  public RecordKind kind() {
    return record.kind();
  }

  /** Returns the epoch in which the record was sequenced, or 0 if it has not been sequenced yet. */
  @Override
  public long epoch() {
    return record.epoch();
  }

  /** Returns the sequence number, or 0 if the record has not been sequenced yet. */
  @Override
  public long sequence() {
    return record.sequence();
  }

  /**
   * Returns the time at which the primary sequenced the record, in nanoseconds since
   * 1970-01-01T00:00Z.
   */
  @Override
  public long timestampNs() {
    return record.timestampNs();
  }

  /** Returns the client's session id, or 0 for Hotpair's own records. */
  @Override
  public long sessionId() {
    return record.sessionId();
  }

  /** Returns the client sequence. For a timer, returns the timer's correlation id. */
  @Override
  public long clientSequence() {
    return record.clientSequence();
  }

  /** Returns the buffer that was passed to {@link #wrap}. */
  @Override
  public DirectBuffer buffer() {
    return buffer;
  }

  /** Returns the offset of the record in {@link #buffer()}. */
  public int offset() {
    return offset;
  }

  /** Returns the length of the whole record in bytes. */
  public int length() {
    return length;
  }

  /** Returns the offset of the payload in {@link #buffer()}. */
  @Override
  public int payloadOffset() {
    return offset + RecordLayout.PAYLOAD_OFFSET;
  }

  /** Returns the payload length in bytes, as stored in the record. */
  @Override
  public int payloadLength() {
    return buffer.getInt(offset + RecordLayout.PAYLOAD_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
  }
}
