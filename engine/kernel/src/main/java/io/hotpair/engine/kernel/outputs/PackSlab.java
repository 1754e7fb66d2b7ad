package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.PackLayout;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One circular buffer for the finished packs of all subscribed streams. A new pack replaces the
 * oldest ones, so the memory does not depend on the number of streams. A pack is known by its
 * address, which only grows, and links to its stream's packs before and after it. Used on the apply
 * thread.
 */
final class PackSlab {
  /** The address of no pack. */
  static final long NONE = -1;

  // The header of a pack.
  private static final int PREVIOUS = 0;
  private static final int NEXT = 8;
  private static final int FIRST_NUMBER = 16;
  private static final int LAST_NUMBER = 24;
  private static final int LAST_EPOCH = 32;
  private static final int LENGTH = 40;
  private static final int HEADER_LENGTH = 48;

  /** Empty until a subscribed stream has an output. */
  private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);

  private final Limit limit;
  private final int capacity;
  private long oldest;
  private long end;

  /** The size must be a power of two, and hold the longest pack or output. */
  PackSlab(Limit size) {
    limit = size;
    capacity = size.intValue();
  }

  /** Stores a stream's outputs as a pack, or one output as a record, and returns the address. */
  long add(
      long previous,
      long firstNumber,
      long lastNumber,
      long lastEpoch,
      DirectBuffer pack,
      int length) {
    if (bytes.capacity() == 0) {
      bytes.wrap(new byte[capacity]);
    }
    int size = BitUtil.align(HEADER_LENGTH + length, Long.BYTES);
    int rest = capacity - indexOf(end);
    long address = size <= rest ? end : end + rest;
    end = address + size;
    oldest = Math.max(oldest, end - capacity);
    int index = indexOf(address);
    bytes.putLong(index + PREVIOUS, previous);
    bytes.putLong(index + NEXT, NONE);
    bytes.putLong(index + FIRST_NUMBER, firstNumber);
    bytes.putLong(index + LAST_NUMBER, lastNumber);
    bytes.putLong(index + LAST_EPOCH, lastEpoch);
    bytes.putInt(index + LENGTH, length);
    bytes.putBytes(index + HEADER_LENGTH, pack, 0, length);
    if (has(previous)) {
      // A gap would only send each subscriber to the output log, so nothing else shows it.
      assert lastNumber(previous) + 1 == firstNumber : "a stream's packs have no gaps";
      bytes.putLong(indexOf(previous) + NEXT, address);
    }
    return address;
  }

  private int indexOf(long address) {
    return (int) address & (capacity - 1);
  }

  private int headerOf(long address) {
    assert address >= 0 && address >= end - capacity && address < end
        : "only an intact pack is read";
    return indexOf(address);
  }

  /** Returns whether a pack is still here. The other accessors need such a pack. */
  boolean has(long address) {
    return address >= oldest;
  }

  /** Notes that a subscriber needs a pack that is gone. */
  void onMissed() {
    limit.onReached();
  }

  void clear() {
    oldest = end;
  }

  long previous(long address) {
    return bytes.getLong(headerOf(address) + PREVIOUS);
  }

  long next(long address) {
    return bytes.getLong(headerOf(address) + NEXT);
  }

  long firstNumber(long address) {
    return bytes.getLong(headerOf(address) + FIRST_NUMBER);
  }

  long lastNumber(long address) {
    return bytes.getLong(headerOf(address) + LAST_NUMBER);
  }

  long lastEpoch(long address) {
    return bytes.getLong(headerOf(address) + LAST_EPOCH);
  }

  /** Returns the epoch of the output before one that is in a pack, or 0 if that is unknown. */
  long epochBefore(long number, long address, OutputPackReader reader) {
    if (PackLayout.isPack(bytes, offset(address), length(address))) {
      reader.load(bytes, offset(address), length(address));
      while (reader.next()) {
        if (reader.output().number() == number) {
          return reader.output().previousEpoch();
        }
      }
    }
    return 0;
  }

  DirectBuffer buffer() {
    return bytes;
  }

  int offset(long address) {
    return headerOf(address) + HEADER_LENGTH;
  }

  int length(long address) {
    return bytes.getInt(headerOf(address) + LENGTH);
  }
}
