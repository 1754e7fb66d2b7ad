package io.hotpair.engine.kernel.state;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checksums of a session name's latest operations. They show whether a repeat is the operation
 * that was applied under its number (G2). A checksum outlasts its cached answer. The table takes
 * blocks from its pool only while it grows. Not thread-safe.
 */
public final class OperationChecksums {
  /** Stands for a checksum that is not known. Checksums are unsigned 32-bit numbers. */
  public static final long NONE = -1;

  /** A client asks for its name's checksums by repeating this client sequence. */
  public static final long REQUEST = -1;

  /** A node's table must fit in one message. Changing this needs a new rules version. */
  private static final int MAX_REPLICATED = 1 << 16;

  private static final int PAGE_VALUES = BlockPool.BLOCK_LENGTH / Integer.BYTES;

  private final int capacity;
  private final BlockPool pool;

  /** An element is {@link BlockPool#NONE} until one of its values is used. */
  private final int[] pages;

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
  public OperationChecksums(int capacity, BlockPool pool) {
    this.capacity = capacity;
    this.pool = pool;
    pages = new int[Math.max(1, capacity / PAGE_VALUES)];
  }

  static OperationChecksums ofName(int window, BlockPool pool) {
    return new OperationChecksums(Math.min(window, MAX_REPLICATED), pool);
  }

  /**
   * Returns a name's table for another window, with the latest checksums. This one must not be used
   * again.
   */
  OperationChecksums withWindow(int window) {
    OperationChecksums copy = ofName(window, pool);
    if (copy.capacity == capacity) {
      return this;
    }
    for (long kept = first; kept < end; kept++) {
      copy.add(kept, get(kept));
    }
    clear();
    return copy;
  }

  /** Adds the latest operation. If it does not follow the previous one, the table starts over. */
  public void add(long clientSequence, long checksum) {
    if (clientSequence != end) {
      first = clientSequence;
    } else if (end - first == capacity) {
      first++;
    }
    int index = indexOf(clientSequence);
    if (pages[index] == BlockPool.NONE) {
      pages[index] = pool.take();
    }
    pool.chunk(pages[index]).putInt(offsetIn(pages[index], clientSequence), (int) checksum);
    end = clientSequence + 1;
  }

  private int indexOf(long clientSequence) {
    return ((int) clientSequence & (capacity - 1)) / PAGE_VALUES;
  }

  private static int offsetIn(int page, long clientSequence) {
    return BlockPool.offset(page) + ((int) clientSequence & (PAGE_VALUES - 1)) * Integer.BYTES;
  }

  /** Returns an operation's checksum, or {@link #NONE}. */
  public long get(long clientSequence) {
    if (clientSequence < first || clientSequence >= end) {
      return NONE;
    }
    int page = pages[indexOf(clientSequence)];
    return Integer.toUnsignedLong(pool.chunk(page).getInt(offsetIn(page, clientSequence)));
  }

  /** Forgets all checksums, and returns all memory to the pool. */
  void clear() {
    first = end;
    for (int page : pages) {
      if (page != BlockPool.NONE) {
        pool.release(page);
      }
    }
    Arrays.fill(pages, BlockPool.NONE);
  }

  /** Returns the number of blocks that this table has taken from the pool. */
  int blocks() {
    return (int) Arrays.stream(pages).filter(page -> page != BlockPool.NONE).count();
  }

  /** Returns the client sequence of the first checksum in {@link #encode}. */
  public long first() {
    return first;
  }

  /** Returns all checksums in order, in a new buffer of exactly their length. */
  public DirectBuffer encode() {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[(int) (end - first) * Integer.BYTES]);
    for (int i = 0; i < end - first; i++) {
      bytes.putInt(i * Integer.BYTES, (int) get(first + i), ByteOrder.LITTLE_ENDIAN);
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
