package io.hotpair.journal.record;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes what both kinds of {@linkplain PackLayout pack} have in common. Not thread-safe. */
public abstract sealed class PackWriter permits BatchWriter, OutputPackWriter {
  /** An upper bound on a pack's header and one record. */
  private static final int MIN_LENGTH =
      PackLayout.SEQUENCE_OFFSET
          + 1
          + 11 * PackLayout.MAX_VARINT_LENGTH
          + PackLayout.MAX_PAYLOAD_LENGTH;

  byte[] bytes;

  /** The index at which the next byte is written. It passes {@link #length} during an add. */
  int index;

  long lastSequence;
  long lastEpoch;

  private final CRC32C crc = new CRC32C();
  private final UnsafeBuffer buffer;
  private final int ceiling;
  private int maxLength;
  private int length;
  private int count;
  private boolean isSealed;
  private long firstSequence;
  private long firstEpoch;
  private PackReader reader;

  PackWriter(short marker, int maxLength, int ceiling) {
    if (maxLength < MIN_LENGTH || maxLength > PackLayout.MAX_LENGTH) {
      throw new IllegalArgumentException(
          "maxLength is "
              + maxLength
              + ", but must be "
              + MIN_LENGTH
              + " to "
              + PackLayout.MAX_LENGTH);
    }
    this.ceiling = Math.min(ceiling, PackLayout.MAX_LENGTH);
    this.maxLength = Math.min(maxLength, ceiling);
    bytes = new byte[maxLength + MIN_LENGTH]; // a record is encoded to see whether it fits
    buffer = new UnsafeBuffer(bytes);
    buffer.putShort(0, marker, ByteOrder.LITTLE_ENDIAN);
  }

  /** Lets packs grow to fill a datagram of the given payload length, up to the ceiling. */
  public final void growTo(int datagramLength) {
    int wanted = Math.min(datagramLength, ceiling);
    if (wanted > maxLength) {
      maxLength = wanted;
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length, maxLength + MIN_LENGTH));
      buffer.wrap(bytes);
    }
  }

  /** Starts a record, and returns whether it is the pack's first. */
  final boolean begin(long epoch, long sequence, int payloadLength) {
    if (payloadLength > PackLayout.MAX_PAYLOAD_LENGTH) {
      throw new IllegalArgumentException("the payload is too long for a pack");
    }
    if (count > 0) {
      index = length;
      return false;
    }
    firstSequence = sequence;
    firstEpoch = epoch;
    index = PackLayout.SEQUENCE_OFFSET;
    putVarint(sequence);
    return true;
  }

  /** Keeps the record that was written since {@link #begin}, if it fits. */
  final boolean end(long epoch, long sequence) {
    if (index > maxLength && count > 0) {
      return false;
    }
    isSealed = false;
    length = index;
    count++;
    lastEpoch = epoch;
    lastSequence = sequence;
    return true;
  }

  /** Returns how many more bytes fit. */
  final int room() {
    return maxLength - length;
  }

  /** Keeps further records that were written directly after the last {@link #end}. */
  final void extend(int records, int byteCount) {
    length += byteCount;
    count += records;
    lastSequence += records;
  }

  final void putVarint(long value) {
    if ((value & ~0x7FL) == 0) {
      bytes[index++] = (byte) value;
    } else {
      putLongVarint(value);
    }
  }

  private void putLongVarint(long value) {
    int at = index;
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[at] = (byte) rest;
    index = at + 1;
  }

  /**
   * Completes the pack, which must not be empty. More records may be added afterwards, if the pack
   * is then sealed again.
   *
   * @return a buffer that holds the pack from index 0 to {@link #length()}.
   */
  public final DirectBuffer seal() {
    if (isSealed) {
      return buffer;
    }
    isSealed = true;
    buffer.putShort(PackLayout.COUNT_OFFSET, (short) count, ByteOrder.LITTLE_ENDIAN);
    crc.reset();
    crc.update(bytes, PackLayout.COUNT_OFFSET, length - PackLayout.COUNT_OFFSET);
    buffer.putInt(PackLayout.CHECKSUM_OFFSET, (int) crc.getValue(), ByteOrder.LITTLE_ENDIAN);
    return buffer;
  }

  /** Returns a reader of the pack's records, which is valid until the next call. */
  public final PackReader records() {
    reader = PackReader.suiting(seal(), 0, reader);
    reader.load(buffer, 0, length);
    return reader;
  }

  public final void clear() {
    count = 0;
    length = 0;
  }

  public final boolean isEmpty() {
    return count == 0;
  }

  /** Returns the length of the pack in bytes. */
  public final int length() {
    return length;
  }

  /** Returns the number of records in the pack. */
  public final int count() {
    return count;
  }

  /** Returns the last record's sequence number. The pack must not be empty. */
  public final long lastSequence() {
    return lastSequence;
  }

  /**
   * Returns whether the records directly follow a sequence number, and all have the given epoch.
   */
  public final boolean continues(long sequence, long epoch) {
    return firstSequence == sequence + 1
        && lastSequence == sequence + count
        && firstEpoch == epoch
        && lastEpoch == epoch;
  }
}
