package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.journal.record.RecordLayout;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Gives a service a private copy of an operation, a query or a snapshot frame (S1). The original
 * lies among other clients' bytes, which differ between a node's ring and a replay. The copy lies
 * among zeros, at a fixed offset, in a buffer whose capacity depends only on the length. A service
 * that reads too far therefore gets the same result everywhere. Not thread-safe.
 */
public final class ServiceInput implements Operation {
  // A service can observe these values, so a change to one of them needs a new rules version.
  private static final int OFFSET = RecordLayout.PAYLOAD_OFFSET;
  private static final int MIN_CAPACITY = 4096;

  /** The least number of zeros after the input. An exception there would stop both nodes. */
  private static final int MIN_SLACK = 1024;

  private final IntFunction<ByteBuffer> allocator;
  private final UnsafeBuffer copy = new UnsafeBuffer();

  private ByteBuffer memory;
  private volatile @Nullable Consumer<String> onOutsideRead;
  private DirectBuffer exposed = copy;
  private Operation record = new BytesOperation();
  private int length;

  /** Creates an input for operations and queries, which lie in direct memory as in the ring. */
  public ServiceInput() {
    this(ByteBuffer::allocateDirect);
  }

  private ServiceInput(IntFunction<ByteBuffer> allocator) {
    this.allocator = allocator;
    memory = allocator.apply(MIN_CAPACITY);
    copy.wrap(memory);
  }

  /**
   * Reports each later read outside the input to a listener, as a phrase that starts with "reads".
   * This allocates, so it is only for tests. Thread-safe.
   */
  public void watch(Consumer<String> listener) {
    onOutsideRead = listener;
  }

  /** Returns a copy of an operation, which is valid until the next copy is made. */
  public Operation of(Operation operation) {
    record = operation;
    load("operation", operation.buffer(), operation.offset(), operation.length());
    return this;
  }

  /** Returns copies of a snapshot's frames, on the heap: services pass their array to libraries. */
  SnapshotInput of(SnapshotInput snapshot) {
    ServiceInput frames = new ServiceInput(ByteBuffer::allocate);
    frames.onOutsideRead = onOutsideRead;
    return handler ->
        snapshot.poll((buffer, offset, frameLength) -> {
          frames.load("snapshot frame", buffer, offset, frameLength);
          handler.frame(frames.buffer(), OFFSET, frameLength);
        });
  }

  /** Copies bytes to {@link #offset} in {@link #buffer}. */
  void load(String kind, DirectBuffer source, int offset, int nextLength) {
    if (nextLength < length) {
      clear(OFFSET + nextLength, length - nextLength);
    }
    int capacity =
        Math.max(MIN_CAPACITY, BitUtil.findNextPositivePowerOfTwo(OFFSET + nextLength + MIN_SLACK));
    if (capacity != copy.capacity()) {
      if (capacity > memory.capacity()) {
        memory = allocator.apply(capacity);
      }
      copy.wrap(memory, 0, capacity);
    }
    length = nextLength;
    copy.putBytes(OFFSET, source, offset, length);
    Consumer<String> listener = onOutsideRead;
    if (listener != null) {
      exposed = new WatchedBuffer(copy, kind, OFFSET, length, listener);
    }
  }

  /** Filling memory calls into the JVM, and a copy of a few unaligned bytes is slow too. */
  private void clear(int index, int count) {
    if (count > MIN_SLACK) {
      copy.setMemory(index, count, (byte) 0);
      return;
    }
    for (int at = index; at < index + count; at += Long.BYTES) {
      copy.putLong(at, 0); // the last word may reach into the slack
    }
  }

  @Override
  public long sequence() {
    return record.sequence();
  }

  @Override
  public long timestampNs() {
    return record.timestampNs();
  }

  @Override
  public long sessionId() {
    return record.sessionId();
  }

  @Override
  public long clientSequence() {
    return record.clientSequence();
  }

  @Override
  public boolean possibleRepeat() {
    return record.possibleRepeat();
  }

  @Override
  public DirectBuffer buffer() {
    return exposed;
  }

  @Override
  public int offset() {
    return OFFSET;
  }

  @Override
  public int length() {
    return length;
  }
}
