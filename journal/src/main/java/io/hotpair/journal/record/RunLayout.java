package io.hotpair.journal.record;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The encoding of a run: consecutive operations of one session that share a timestamp (T4). The
 * first operation's payload is followed by the other operations, exactly as a batch stores them.
 * Each has twice its length as a varint, a zero for the difference in time, and its payload. A run
 * therefore enters and leaves a batch with one copy.
 */
public final class RunLayout {
  /** The maximum length of the header of an operation that is not its run's first. */
  public static final int MAX_HEADER_LENGTH = 3;

  /** Twice a length below this fits in one byte of a varint. */
  private static final int SHORT = 64;

  private RunLayout() {}

  /** Returns the length of the header before a payload. */
  public static int headerLength(int payloadLength) {
    return payloadLength < SHORT ? MAX_HEADER_LENGTH - 1 : MAX_HEADER_LENGTH;
  }

  /** Writes the header of a payload, and returns the index after it. */
  public static int putHeader(MutableDirectBuffer buffer, int index, int payloadLength) {
    int at = index;
    if (payloadLength >= SHORT) {
      buffer.putByte(at++, (byte) (2 * payloadLength | 0x80));
    }
    int last = payloadLength >= SHORT ? payloadLength / SHORT : 2 * payloadLength;
    buffer.putShort(at, (short) last, ByteOrder.LITTLE_ENDIAN);
    return at + Short.BYTES;
  }

  /** Returns the length of the payload after a valid header. */
  static int payloadLength(DirectBuffer buffer, int index) {
    int first = buffer.getByte(index);
    return (first >= 0 ? first : (first & 0x7F) | buffer.getByte(index + 1) << 7) >>> 1;
  }

  /**
   * Returns the index after a batch's entry if the entry continues a run, and otherwise -1.
   *
   * @param end the index after the batch.
   * @param maxLength the longest payload that may join the run.
   */
  static int endOfEntry(byte[] batch, int index, int end, int maxLength) {
    if (end - index < MAX_HEADER_LENGTH - 1) {
      return -1;
    }
    int first = batch[index];
    int length = (first >= 0 ? first : (first & 0x7F) | batch[index + 1] << 7) >> 1;
    int payload = index + headerLength(length);
    boolean isOfRun =
        (first & 1) == 0 // no other session
            && (first >= 0 || length >= SHORT)
            && length <= maxLength
            && payload + length <= end
            && batch[payload - 1] == 0;
    return isOfRun ? payload + length : -1;
  }
}
