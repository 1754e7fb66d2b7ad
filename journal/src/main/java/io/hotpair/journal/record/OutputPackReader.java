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
import static io.hotpair.journal.record.OutputPackLayout.unzigzag;

import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Restores the records that an {@link OutputPackWriter} has packed, byte for byte. Not thread-safe.
 * It allocates only for a pack that is longer than all earlier ones.
 */
@NullMarked
public final class OutputPackReader {
  private static final int INITIAL_CAPACITY = 2048;
  private static final int MAX_BYTES_LENGTH = OutputPackWriter.MAX_RECORD_LENGTH - BYTES_OFFSET;

  private final CRC32C crc = new CRC32C();
  private final RecordWriter writer = new RecordWriter();
  private final OutputEncoder output = new OutputEncoder();
  private final UnsafeBuffer record =
      new UnsafeBuffer(new byte[OutputPackWriter.MAX_RECORD_LENGTH]);
  private byte[] bytes = new byte[INITIAL_CAPACITY];
  private int length;
  private int index;
  private int remaining;
  private boolean isMalformed;

  // The fields of the current output.
  private long position;
  private long epoch;
  private long previousEpoch;
  private long madeBy;
  private long timestampNs;
  private long stream;
  private long number;
  private long previous;
  private long mark;
  private int bytesOffset;
  private int bytesLength;

  /** Creates a reader without a pack. */
  public OutputPackReader() {}

  /**
   * Copies a pack and verifies its checksum. Any unread records of the previous pack are discarded.
   *
   * @return OK, or the first check that failed. The reader has no records after a failed check.
   */
  public RecordCheck load(DirectBuffer source, int offset, int packLength) {
    remaining = 0;
    isMalformed = false;
    if (!OutputPackLayout.isPack(source, offset, packLength)) {
      return packLength <= POSITION_OFFSET ? RecordCheck.TOO_SHORT : RecordCheck.WRONG_SCHEMA;
    }
    if (packLength > bytes.length) {
      bytes = new byte[BitUtil.findNextPositivePowerOfTwo(packLength)];
    }
    source.getBytes(offset, bytes, 0, packLength);
    length = packLength;
    crc.reset();
    crc.update(bytes, COUNT_OFFSET, length - COUNT_OFFSET);
    if ((int) crc.getValue() != source.getInt(offset + CHECKSUM_OFFSET, ByteOrder.LITTLE_ENDIAN)) {
      return RecordCheck.BAD_CHECKSUM;
    }
    remaining = countOf(source, offset);
    index = POSITION_OFFSET;
    position = varint() - 1;
    epoch = 0;
    madeBy = 0;
    timestampNs = 0;
    stream = 0;
    number = 0;
    mark = 0;
    bytesLength = 0;
    return remaining == 0 ? RecordCheck.TOO_SHORT : RecordCheck.OK;
  }

  /** Returns the number of records that a pack states. The pack is not verified. */
  public static int countOf(DirectBuffer pack, int offset) {
    return Short.toUnsignedInt(pack.getShort(offset + COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN));
  }

  /** Returns the position that a pack states for its first record. The pack is not verified. */
  public static long firstPositionOf(DirectBuffer pack, int offset, int packLength) {
    long value = 0;
    int end = Math.min(packLength, POSITION_OFFSET + OutputPackLayout.MAX_VARINT_LENGTH);
    for (int at = POSITION_OFFSET; at < end; at++) {
      byte part = pack.getByte(offset + at);
      value |= (part & 0x7FL) << (7 * (at - POSITION_OFFSET));
      if (part >= 0) {
        break;
      }
    }
    return value;
  }

  /** Returns whether the pack states that more records follow. */
  public boolean hasNext() {
    return remaining > 0;
  }

  /**
   * Moves to the next record.
   *
   * @return false after the last record, or if the rest of the pack is malformed.
   */
  public boolean next() {
    if (!skip()) {
      return false;
    }
    writer.encode(
        record, 0, RecordKind.OUTPUT, stream, number, OutputEncoder.BLOCK_LENGTH + bytesLength);
    output
        .wrap(record, RecordLayout.PAYLOAD_OFFSET)
        .madeBy(madeBy)
        .previousEpoch(previousEpoch)
        .previous(previous)
        .mark(mark);
    record.putBytes(BYTES_OFFSET, bytes, bytesOffset, bytesLength);
    writer.stamp(epoch, position, timestampNs).seal();
    return true;
  }

  /** Skips records until the one at a position is next. The positions must have no gaps. */
  public void skipTo(long wanted) {
    while (position + 1 < wanted && skip()) {
      // each output's fields depend on those of the output before it
    }
  }

  /** Reads the next output's fields, without restoring its record. */
  private boolean skip() {
    if (remaining == 0) {
      return false;
    }
    int flags = index < length ? bytes[index++] : -1;
    isMalformed |= (flags & ~OutputPackLayout.ALL_FLAGS) != 0;
    previous = position;
    position += (flags & HAS_GAP) != 0 ? varint() : 1;
    epoch = (flags & HAS_EPOCH) != 0 ? varint() : epoch;
    previousEpoch = (flags & HAS_PREVIOUS_EPOCH) != 0 ? varint() : epoch;
    if ((flags & HAS_CAUSE) != 0) {
      madeBy += varint();
      timestampNs += varint();
    }
    number++;
    if ((flags & HAS_STREAM) != 0) {
      stream = unzigzag(varint());
      number = varint();
      previous = position - varint();
      mark = position - varint();
    }
    if ((flags & HAS_BYTES) != 0) {
      readBytes();
    }
    remaining--;
    isMalformed |= remaining == 0 && index != length;
    remaining = isMalformed ? 0 : remaining;
    return !isMalformed;
  }

  private void readBytes() {
    long stated = varint();
    if (stated < 0 || stated > Math.min(MAX_BYTES_LENGTH, length - index)) {
      isMalformed = true;
    } else {
      bytesOffset = index;
      bytesLength = (int) stated;
      index += bytesLength;
    }
  }

  private long varint() {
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

  /** Discards the unread records. The current record stays valid. */
  public void clear() {
    remaining = 0;
  }

  /** Returns the buffer that holds the current record at index 0, until the reader moves. */
  public DirectBuffer record() {
    return record;
  }

  /** Returns the length of the current record in bytes. */
  public int recordLength() {
    return writer.length();
  }
}
