package io.hotpair.journal.record;

import io.hotpair.journal.sbe.OutputEncoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The encoding of an output pack, which holds several records of an output log. docs/formats.md
 * describes it. A pack is not an SBE message, because most of its fields are optional or have a
 * variable length.
 */
public final class OutputPackLayout {
  /** The first two bytes. A record has its block length there, which has another value. */
  static final short MARKER = 0x4B50;

  static final int CHECKSUM_OFFSET = 2;
  static final int COUNT_OFFSET = 6;

  /** The offset of the first output's position, a varint. The outputs follow it. */
  static final int POSITION_OFFSET = 8;

  static final int MAX_VARINT_LENGTH = 10;

  /** The offset of an output's own bytes in its record. */
  static final int BYTES_OFFSET = RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH;

  // An output starts with these flags. Each says that fields follow, in this order. The fields of a
  // flag that is not set are derived from the preceding output in the pack.
  static final int HAS_GAP = 1;
  static final int HAS_EPOCH = 1 << 1;
  static final int HAS_PREVIOUS_EPOCH = 1 << 2;
  static final int HAS_CAUSE = 1 << 3;
  static final int HAS_STREAM = 1 << 4;
  static final int HAS_BYTES = 1 << 5;
  static final int ALL_FLAGS = (1 << 6) - 1;

  /** The flags, and ten varints. */
  static final int MAX_FIELDS_LENGTH = 1 + 10 * MAX_VARINT_LENGTH;

  private OutputPackLayout() {}

  /** Returns whether the bytes start like a pack. They are not verified. */
  public static boolean isPack(DirectBuffer buffer, int offset, int length) {
    return length > POSITION_OFFSET && buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) == MARKER;
  }

  /** Maps numbers near zero, of either sign, to short varints. */
  static long zigzag(long value) {
    return (value << 1) ^ (value >> 63);
  }

  static long unzigzag(long value) {
    return (value >>> 1) ^ -(value & 1);
  }
}
