package io.hotpair.journal.record;

import io.hotpair.journal.sbe.MessageHeaderEncoder;
import io.hotpair.journal.sbe.RecordEncoder;

/** The byte offsets of the fields of an encoded record, as defined in record.xml. */
public final class RecordLayout {
  /** The offset of the payload. This is also the length of a record without a payload. */
  public static final int PAYLOAD_OFFSET =
      MessageHeaderEncoder.ENCODED_LENGTH
          + RecordEncoder.BLOCK_LENGTH
          + RecordEncoder.payloadHeaderLength();

  static final int BLOCK_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;
  static final int CHECKSUM_OFFSET = BLOCK_OFFSET + RecordEncoder.checksumEncodingOffset();
  static final int CHECKED_OFFSET = CHECKSUM_OFFSET + RecordEncoder.checksumEncodingLength();
  public static final int EPOCH_OFFSET = BLOCK_OFFSET + RecordEncoder.epochEncodingOffset();
  public static final int SEQUENCE_OFFSET = BLOCK_OFFSET + RecordEncoder.sequenceEncodingOffset();
  static final int PAYLOAD_LENGTH_OFFSET = BLOCK_OFFSET + RecordEncoder.BLOCK_LENGTH;

  private RecordLayout() {}

  /** Returns the total length in bytes of a record with the given payload length. */
  public static int recordLength(int payloadLength) {
    return PAYLOAD_OFFSET + payloadLength;
  }
}
