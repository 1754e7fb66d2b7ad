package io.hotpair.journal.record;

import static io.hotpair.journal.record.OutputPackLayout.BYTES_OFFSET;
import static io.hotpair.journal.record.OutputPackLayout.CHECKSUM_OFFSET;
import static io.hotpair.journal.record.OutputPackLayout.COUNT_OFFSET;
import static io.hotpair.journal.record.OutputPackLayout.HAS_BYTES;
import static io.hotpair.journal.record.OutputPackLayout.HAS_CAUSE;
import static io.hotpair.journal.record.OutputPackLayout.HAS_EPOCH;
import static io.hotpair.journal.record.OutputPackLayout.HAS_GAP;
import static io.hotpair.journal.record.OutputPackLayout.HAS_PREVIOUS_EPOCH;
import static io.hotpair.journal.record.OutputPackLayout.HAS_STREAM;
import static io.hotpair.journal.record.OutputPackLayout.POSITION_OFFSET;
import static io.hotpair.journal.record.OutputPackLayout.zigzag;

import io.hotpair.journal.sbe.OutputDecoder;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Packs records of an output log, for storage or for a subscriber. A pack stores only what differs
 * from one output to the next, and {@link OutputPackReader} restores the exact records. Not
 * thread-safe. It does not allocate.
 */
@NullMarked
public final class OutputPackWriter {
  /** The maximum length in bytes of a record that can be packed. It holds an output of 1 KiB. */
  public static final int MAX_RECORD_LENGTH = BYTES_OFFSET + 1024;

  /** The maximum length of a pack in bytes. */
  public static final int MAX_LENGTH = 8192;

  private static final int MAX_HEADER_LENGTH = POSITION_OFFSET + OutputPackLayout.MAX_VARINT_LENGTH;
  private static final int MAX_ADDED_LENGTH =
      OutputPackLayout.MAX_FIELDS_LENGTH + MAX_RECORD_LENGTH - BYTES_OFFSET;

  private final RecordFlyweight record = new RecordFlyweight();
  private final OutputDecoder output = new OutputDecoder();
  private final CRC32C crc = new CRC32C();
  private final int maxLength;
  private final byte[] bytes;
  private final UnsafeBuffer buffer;
  private int length;
  private int count;
  private long firstPosition;
  private long firstEpoch;

  /** The index at which the next byte is written. It passes {@link #length} during an add. */
  private int index;

  // The fields of the last output in the pack.
  private long position;
  private long epoch;
  private long madeBy;
  private long timestampNs;
  private long stream;
  private long number;
  private long mark;
  private int bytesOffset;
  private int bytesLength;

  /**
   * Creates an empty pack.
   *
   * @param maxLength the maximum length of the pack in bytes.
   * @throws IllegalArgumentException if that exceeds {@link #MAX_LENGTH}, or is too short for the
   *     longest record.
   */
  public OutputPackWriter(int maxLength) {
    int least = MAX_HEADER_LENGTH + MAX_ADDED_LENGTH;
    if (maxLength < least || maxLength > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "maxLength is " + maxLength + ", but must be " + least + " to " + MAX_LENGTH);
    }
    this.maxLength = maxLength;
    bytes = new byte[maxLength + MAX_ADDED_LENGTH]; // an output is encoded to see whether it fits
    buffer = new UnsafeBuffer(bytes);
    buffer.putShort(0, OutputPackLayout.MARKER, ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Adds an intact record of an output log. An empty pack always has room.
   *
   * @return false if the pack has no room for the record, and is therefore unchanged.
   * @throws IllegalArgumentException if the record is longer than {@link #MAX_RECORD_LENGTH}.
   */
  public boolean add(DirectBuffer source, int offset, int recordLength) {
    if (recordLength > MAX_RECORD_LENGTH) {
      throw new IllegalArgumentException(
          "the record has " + recordLength + " bytes, but a pack takes up to " + MAX_RECORD_LENGTH);
    }
    record.wrap(source, offset, recordLength);
    output.wrap(
        source, record.payloadOffset(), OutputDecoder.BLOCK_LENGTH, OutputDecoder.SCHEMA_VERSION);
    if (count == 0) {
      begin();
    }
    index = length + 1;
    int flags = putPositionAndEpochs() | putCause() | putStream();
    int ownLength = recordLength - BYTES_OFFSET;
    flags |= putBytes(source, offset + BYTES_OFFSET, ownLength);
    if (index > maxLength) {
      return false;
    }
    bytes[length] = (byte) flags;
    if ((flags & HAS_BYTES) != 0) {
      bytesOffset = index - ownLength;
      bytesLength = ownLength;
    }
    onAdded();
    return true;
  }

  private void begin() {
    firstPosition = record.sequence();
    firstEpoch = record.epoch();
    index = POSITION_OFFSET;
    putVarint(firstPosition);
    length = index;
    position = firstPosition - 1;
    epoch = 0;
    madeBy = 0;
    timestampNs = 0;
    stream = 0;
    number = 0;
    mark = 0;
    bytesOffset = 0;
    bytesLength = 0;
  }

  private void onAdded() {
    length = index;
    count++;
    position = record.sequence();
    epoch = record.epoch();
    madeBy = output.madeBy();
    timestampNs = record.timestampNs();
    stream = record.sessionId();
    number = record.clientSequence();
    mark = output.mark();
  }

  private int putPositionAndEpochs() {
    int flags = 0;
    if (record.sequence() != position + 1) {
      flags |= HAS_GAP;
      putVarint(record.sequence() - position);
    }
    if (record.epoch() != epoch) {
      flags |= HAS_EPOCH;
      putVarint(record.epoch());
    }
    if (output.previousEpoch() != record.epoch()) {
      flags |= HAS_PREVIOUS_EPOCH;
      putVarint(output.previousEpoch());
    }
    return flags;
  }

  private int putCause() {
    if (output.madeBy() == madeBy && record.timestampNs() == timestampNs) {
      return 0;
    }
    putVarint(output.madeBy() - madeBy);
    putVarint(record.timestampNs() - timestampNs);
    return HAS_CAUSE;
  }

  private int putStream() {
    if (record.sessionId() == stream
        && record.clientSequence() == number + 1
        && output.previous() == position
        && output.mark() == mark) {
      return 0;
    }
    putVarint(zigzag(record.sessionId()));
    putVarint(record.clientSequence());
    putVarint(record.sequence() - output.previous());
    putVarint(record.sequence() - output.mark());
    return HAS_STREAM;
  }

  /** Bytes that go to several streams in a row, such as a fill and its drop copy, are kept once. */
  private int putBytes(DirectBuffer source, int offset, int ownLength) {
    int start = index;
    putVarint(ownLength);
    source.getBytes(offset, bytes, index, ownLength);
    int end = index + ownLength;
    if (ownLength == bytesLength
        && Arrays.equals(bytes, index, end, bytes, bytesOffset, bytesOffset + bytesLength)) {
      index = start;
      return 0;
    }
    index = end;
    return HAS_BYTES;
  }

  private void putVarint(long value) {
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
  public DirectBuffer seal() {
    buffer.putShort(COUNT_OFFSET, (short) count, ByteOrder.LITTLE_ENDIAN);
    crc.reset();
    crc.update(bytes, COUNT_OFFSET, length - COUNT_OFFSET);
    buffer.putInt(CHECKSUM_OFFSET, (int) crc.getValue(), ByteOrder.LITTLE_ENDIAN);
    return buffer;
  }

  /** Empties the pack. */
  public void clear() {
    count = 0;
    length = 0;
  }

  /** Returns whether the pack holds no record. */
  public boolean isEmpty() {
    return count == 0;
  }

  /** Returns the length of the pack in bytes. */
  public int length() {
    return length;
  }

  /** Returns the number of records in the pack. */
  public int count() {
    return count;
  }

  /** Returns the last record's position in the output log. The pack must not be empty. */
  public long lastPosition() {
    return position;
  }

  /** Returns whether the records directly follow a position, and all have the given epoch. */
  public boolean continues(long lastPosition, long lastEpoch) {
    return firstPosition == lastPosition + 1
        && position == lastPosition + count
        && firstEpoch == lastEpoch
        && epoch == lastEpoch;
  }
}
