package io.hotpair.engine.kernel.state;

import java.nio.ByteOrder;
import java.util.zip.CRC32;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checksums of a session name's latest operations. They show whether a repeat is the operation
 * that was applied under its number (G2). A checksum outlasts its cached answer. The table
 * allocates only while it grows. Not thread-safe.
 */
public final class OperationChecksums {
  /** Stands for a checksum that is not known. Checksums are unsigned 32-bit numbers. */
  public static final long NONE = -1;

  /** A client asks for its name's checksums by repeating this client sequence. */
  public static final long REQUEST = -1;

  /** A node's table must fit in one message. Changing this needs a new rules version. */
  private static final int MAX_REPLICATED = 1 << 16;

  private final int capacity;
  private int[] values = new int[1];
  private long first = 1;
  private long end = 1;

  /** Computes checksums without allocating. CRC-32 is in the standard library of most languages. */
  public static final class Calculator {
    private final CRC32 crc = new CRC32();
    private final byte[] chunk = new byte[256];

    public long of(DirectBuffer buffer, int offset, int length) {
      crc.reset();
      for (int done = 0; done < length; done += chunk.length) {
        int count = Math.min(chunk.length, length - done);
        buffer.getBytes(offset + done, chunk, 0, count);
        crc.update(chunk, 0, count);
      }
      return crc.getValue();
    }
  }

  /** Creates a table for the latest {@code capacity} operations, which is a power of two. */
  public OperationChecksums(int capacity) {
    this.capacity = capacity;
  }

  static OperationChecksums ofName(int window) {
    return new OperationChecksums(Math.min(window, MAX_REPLICATED));
  }

  /** Returns a name's table for another window, with the latest checksums. */
  OperationChecksums withWindow(int window) {
    OperationChecksums copy = ofName(window);
    if (copy.capacity == capacity) {
      return this;
    }
    for (long kept = first; kept < end; kept++) {
      copy.add(kept, get(kept));
    }
    return copy;
  }

  /** Adds the latest operation. If it does not follow the previous one, the table starts over. */
  public void add(long clientSequence, long checksum) {
    if (clientSequence != end) {
      first = clientSequence;
    } else if (end - first == capacity) {
      first++;
    } else if (end - first == values.length) {
      grow();
    }
    values[indexOf(clientSequence)] = (int) checksum;
    end = clientSequence + 1;
  }

  /** Fills both halves of a new array, so that every client sequence keeps its value. */
  private void grow() {
    int[] doubled = new int[2 * values.length];
    System.arraycopy(values, 0, doubled, 0, values.length);
    System.arraycopy(values, 0, doubled, values.length, values.length);
    values = doubled;
  }

  private int indexOf(long clientSequence) {
    return (int) clientSequence & (values.length - 1);
  }

  /** Returns an operation's checksum, or {@link #NONE}. */
  public long get(long clientSequence) {
    boolean isKept = clientSequence >= first && clientSequence < end;
    return isKept ? Integer.toUnsignedLong(values[indexOf(clientSequence)]) : NONE;
  }

  /** Returns the client sequence of the first checksum in {@link #encode}. */
  public long first() {
    return first;
  }

  /** Returns all checksums in order, in a new buffer of exactly their length. */
  public DirectBuffer encode() {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[(int) (end - first) * Integer.BYTES]);
    for (int i = 0; i < end - first; i++) {
      bytes.putInt(i * Integer.BYTES, values[indexOf(first + i)], ByteOrder.LITTLE_ENDIAN);
    }
    return bytes;
  }

  /** Adds the result of {@link #encode}. */
  public void addAll(long firstClientSequence, DirectBuffer buffer, int offset, int length) {
    for (int i = 0; i < length / Integer.BYTES; i++) {
      add(
          firstClientSequence + i,
          buffer.getInt(offset + i * Integer.BYTES, ByteOrder.LITTLE_ENDIAN));
    }
  }
}
