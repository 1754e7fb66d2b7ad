package io.hotpair.journal.record;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The header of a pack, which holds several records under one checksum. A pack is either a batch of
 * operations or a pack of outputs. docs/internals/formats.md describes both. They are not SBE
 * messages, because most of their fields are optional or have a variable length.
 */
public final class PackLayout {
  /** The maximum length of a pack in bytes. */
  public static final int MAX_LENGTH = 8192;

  /** The maximum length in bytes of an operation or output in a pack. Longer ones stay records. */
  public static final int MAX_PAYLOAD_LENGTH = 1024;

  // The first two bytes. A record has its block length there, which has another value.
  static final short OUTPUTS = 0x4B50;
  static final short OPERATIONS = 0x4B42;

  static final int CHECKSUM_OFFSET = 2;
  static final int COUNT_OFFSET = 6;

  /** The offset of the first record's sequence number, a varint. */
  static final int SEQUENCE_OFFSET = 8;

  static final int MAX_VARINT_LENGTH = 10;

  private PackLayout() {}

  /** Returns whether the bytes start like a pack of either kind. They are not verified. */
  public static boolean isPack(DirectBuffer buffer, int offset, int length) {
    short marker = markerOf(buffer, offset, length);
    return marker == OUTPUTS || marker == OPERATIONS;
  }

  /** Returns the last sequence number that a pack or a record states. Nothing is verified. */
  public static long statedLastSequence(DirectBuffer entry) {
    int length = entry.capacity();
    if (!isPack(entry, 0, length)) {
      return length < RecordLayout.PAYLOAD_OFFSET
          ? 0
          : entry.getLong(RecordLayout.SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }
    long first = 0;
    byte next = -1;
    for (int i = 0; next < 0 && i < MAX_VARINT_LENGTH && SEQUENCE_OFFSET + i < length; i++) {
      next = entry.getByte(SEQUENCE_OFFSET + i);
      first |= (next & 0x7FL) << (7 * i);
    }
    return first + Short.toUnsignedInt(entry.getShort(COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN)) - 1;
  }

  static short markerOf(DirectBuffer buffer, int offset, int length) {
    return length > SEQUENCE_OFFSET ? buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) : 0;
  }

  /** Maps numbers near zero, of either sign, to short varints. */
  static long zigzag(long value) {
    return (value << 1) ^ (value >> 63);
  }

  static long unzigzag(long value) {
    return (value >>> 1) ^ -(value & 1);
  }
}
