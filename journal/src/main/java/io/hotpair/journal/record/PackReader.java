package io.hotpair.journal.record;

import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@linkplain PackLayout pack}, and can restore its records byte for byte. Not thread-safe.
 * It allocates only for a pack that is longer than all earlier ones.
 */
public abstract sealed class PackReader permits BatchReader, OutputPackReader {
  private static final int INITIAL_CAPACITY = 2048;

  byte[] bytes = new byte[INITIAL_CAPACITY];
  boolean isMalformed;

  // The current record.
  long sequence;
  int payloadOffset;
  int payloadLength;

  private final short marker;
  private final CRC32C crc = new CRC32C();
  private int length;
  private int index;
  private int remaining;

  PackReader(short marker) {
    this.marker = marker;
  }

  /** Returns a reader for this kind of pack, which is {@code known} if possible. */
  public static PackReader suiting(DirectBuffer pack, int offset, @Nullable PackReader known) {
    short wanted = pack.getShort(offset, ByteOrder.LITTLE_ENDIAN);
    if (known != null && known.marker == wanted) {
      return known;
    }
    return wanted == PackLayout.OPERATIONS ? new BatchReader() : new OutputPackReader();
  }

  /**
   * Copies a pack and verifies its checksum. Any unread records of the previous pack are discarded.
   *
   * @return OK, or the first check that failed. The reader has no records after a failed check.
   */
  public final RecordCheck load(DirectBuffer source, int offset, int packLength) {
    remaining = 0;
    isMalformed = false;
    if (PackLayout.markerOf(source, offset, packLength) != marker) {
      return packLength <= PackLayout.SEQUENCE_OFFSET
          ? RecordCheck.TOO_SHORT
          : RecordCheck.WRONG_SCHEMA;
    }
    if (packLength > PackLayout.MAX_LENGTH) {
      return RecordCheck.WRONG_LENGTH;
    }
    if (packLength > bytes.length) {
      bytes = new byte[PackLayout.MAX_LENGTH];
    }
    source.getBytes(offset, bytes, 0, packLength);
    length = packLength;
    crc.reset();
    crc.update(bytes, PackLayout.COUNT_OFFSET, length - PackLayout.COUNT_OFFSET);
    if ((int) crc.getValue()
        != source.getInt(offset + PackLayout.CHECKSUM_OFFSET, ByteOrder.LITTLE_ENDIAN)) {
      return RecordCheck.BAD_CHECKSUM;
    }
    index = PackLayout.COUNT_OFFSET;
    remaining = nextByte() | nextByte() << Byte.SIZE;
    sequence = varint() - 1;
    payloadLength = 0;
    begin();
    return remaining == 0 ? RecordCheck.TOO_SHORT : RecordCheck.OK;
  }

  /** Prepares for the first record of a pack. */
  abstract void begin();

  /** Reads the next record's fields, most of which depend on those of the record before it. */
  abstract void readFields();

  /** Encodes the current record at index 0 of a buffer that is valid until the reader moves. */
  public abstract DirectBuffer record();

  /** Returns the length of {@link #record} in bytes. */
  public abstract int recordLength();

  /** Moves to the next record. Returns false after the last one, or if the rest is malformed. */
  public final boolean next() {
    if (remaining == 0) {
      return false;
    }
    readFields();
    remaining--;
    isMalformed |= remaining == 0 && index != length;
    if (isMalformed) {
      remaining = 0;
    }
    return !isMalformed;
  }

  /** Returns whether the pack states that more records follow. */
  public final boolean hasNext() {
    return remaining > 0;
  }

  /** Returns how many records follow, as the pack states it. */
  public final int remaining() {
    return remaining;
  }

  /** Returns the current record's sequence number, or the number before the first record. */
  public final long sequence() {
    return sequence;
  }

  /** Skips records until the wanted one is next. The sequence numbers must have no gaps. */
  public final void skipTo(long wanted) {
    while (sequence + 1 < wanted && next()) {
      // next() does the work
    }
  }

  /** Discards the unread records. The current record stays valid. */
  public final void clear() {
    remaining = 0;
  }

  /** Passes the operations that continue the current one's run, and returns their number. */
  final int passRun(int maxCount, int maxPayloadLength) {
    int count = 0;
    for (; count < maxCount && remaining > 0; count++) {
      int end = RunLayout.endOfEntry(bytes, index, length, maxPayloadLength);
      if (end < 0 || (remaining == 1 && end != length)) {
        break; // next() reads the entry, or finds it malformed
      }
      index = end;
      remaining--;
    }
    return count;
  }

  /** Returns the index after the last record that was read or passed. */
  final int index() {
    return index;
  }

  final void readPayload(long stated) {
    if (stated < 0 || stated > PackLayout.MAX_PAYLOAD_LENGTH || stated > length - index) {
      isMalformed = true;
    } else {
      payloadOffset = index;
      payloadLength = (int) stated;
      index += payloadLength;
    }
  }

  /** Returns the next byte without its sign, or -1 at the end. */
  final int nextByte() {
    return index < length ? bytes[index++] & 0xFF : -1;
  }

  final long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && index < length; shift += 7) {
      byte part = bytes[index++];
      value |= (part & 0x7FL) << shift;
      if (part >= 0) {
        return value;
      }
    }
    isMalformed = true;
    return 0;
  }
}
