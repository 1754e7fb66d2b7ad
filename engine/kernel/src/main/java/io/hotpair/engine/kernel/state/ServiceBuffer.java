package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.agrona.AbstractMutableDirectBuffer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A buffer in which a service writes answers or outputs. {@link #reset} removes what earlier calls
 * wrote, so that bytes which the service leaves unwritten neither leak to another client nor differ
 * between nodes (S1). Not thread-safe.
 *
 * <p>A service may write beyond the length that it returns, and clearing the whole buffer for each
 * operation would be slow. The buffer therefore tracks its highest write. Writes through the raw
 * memory cannot be tracked, so once the service has obtained that, the whole capacity is cleared.
 */
public final class ServiceBuffer extends AbstractMutableDirectBuffer {
  private static final int ANSWER_CAPACITY = 4096;

  /** This much always counts as written, so that the usual write only compares its end. */
  private static final int ALWAYS_RESET = 128;

  /** All allocated memory, which may exceed the capacity that the service sees. */
  private final UnsafeBuffer memory;

  /** The content after a reset. Copying it is faster than filling, which is a native call. */
  private final byte[] initial;

  private final Consumer<Throwable> onHostFailure;
  private int writtenEnd = ALWAYS_RESET;
  private boolean isMemoryExposed;

  private ServiceBuffer(UnsafeBuffer memory, Consumer<Throwable> onHostFailure) {
    this.memory = memory;
    this.onHostFailure = onHostFailure;
    initial = new byte[memory.capacity()];
    capacity = initial.length;
    byteArray = memory.byteArray();
    addressOffset = memory.addressOffset();
  }

  /**
   * Returns an expandable buffer for answers.
   *
   * @param onHostFailure receives the error if the buffer cannot grow for lack of memory.
   */
  public static ServiceBuffer forAnswers(Consumer<Throwable> onHostFailure) {
    return new ServiceBuffer(
        new UnsafeBuffer(ByteBuffer.allocateDirect(ANSWER_CAPACITY)), onHostFailure);
  }

  /** Returns a heap buffer of {@link Outputs#MAX_LENGTH} bytes. */
  public static ServiceBuffer forOutputs() {
    return new ServiceBuffer(new UnsafeBuffer(new byte[Outputs.MAX_LENGTH]), error -> {});
  }

  /**
   * Makes {@link #reset} restore the current content instead of zeros. What a service writes when
   * it starts, such as a constant header, is the same on every node.
   */
  public void keepAsTemplate() {
    memory.getBytes(0, initial);
  }

  /** Restores the initial content and capacity. */
  public void reset() {
    int end = isMemoryExposed ? capacity : writtenEnd;
    memory.putBytes(0, initial, 0, Math.min(end, initial.length));
    if (end > initial.length) {
      memory.setMemory(initial.length, end - initial.length, (byte) 0);
    }
    writtenEnd = ALWAYS_RESET;
    capacity = initial.length;
  }

  /**
   * Returns whether a value that the service has returned can be an answer's length. If so, {@link
   * #content} has at least that many bytes.
   */
  public boolean acceptLength(int length) {
    boolean isValid =
        length >= 0 && length <= Math.max(capacity, ReplicatedService.MAX_ANSWER_LENGTH);
    if (isValid) {
      checkLimit(length);
    }
    return isValid;
  }

  /** Returns Hotpair's own view of the bytes. Its use does not count as exposing the memory. */
  public DirectBuffer content() {
    return memory;
  }

  @Override
  protected void ensureCapacity(int index, int length) {
    int end = index + length;
    if ((index | length | end | (writtenEnd - end)) < 0) {
      onWriteBeyond(index, length);
    }
  }

  private void onWriteBeyond(int index, int length) {
    int end = index + length;
    if ((index | length | end) < 0 || end > capacity) {
      grow(index, length);
    }
    writtenEnd = Math.max(writtenEnd, end);
  }

  private void grow(int index, int length) {
    int limit = isExpandable() ? ExpandableDirectByteBuffer.MAX_BUFFER_LENGTH : capacity;
    long end = (long) index + length;
    if (index < 0 || length < 0 || end > limit) {
      throw new IndexOutOfBoundsException(
          "index=" + index + " length=" + length + " maxCapacity=" + limit);
    }
    long next = capacity;
    while (next < end) {
      next = Math.min(limit, next + next / 2);
    }
    if (next > memory.capacity()) {
      allocate((int) next);
    }
    capacity = (int) next;
  }

  private void allocate(int length) {
    try {
      ByteBuffer larger = ByteBuffer.allocateDirect(length);
      memory.getBytes(0, larger, 0, capacity);
      memory.wrap(larger);
      addressOffset = memory.addressOffset();
    } catch (OutOfMemoryError e) {
      onHostFailure.accept(e);
      throw e;
    }
  }

  @Override
  public void checkLimit(int limit) {
    if (limit < 0 || limit > capacity) {
      grow(limit, 0);
    }
  }

  @Override
  public boolean isExpandable() {
    return byteArray == null;
  }

  /** Copying between an answer and an output is common, and must not expose the source. */
  @Override
  public void putBytes(int index, DirectBuffer srcBuffer, int srcIndex, int length) {
    if (srcBuffer instanceof ServiceBuffer source) {
      source.boundsCheck(srcIndex, length);
      super.putBytes(index, source.memory, srcIndex, length);
    } else {
      super.putBytes(index, srcBuffer, srcIndex, length);
    }
  }

  @Override
  public byte[] byteArray() {
    isMemoryExposed = true;
    return byteArray;
  }

  @Override
  public ByteBuffer byteBuffer() {
    isMemoryExposed = true;
    return memory.byteBuffer();
  }

  @Override
  public long addressOffset() {
    isMemoryExposed = true;
    return addressOffset;
  }

  @Override
  public int wrapAdjustment() {
    return 0;
  }

  @Override
  public void wrap(byte[] buffer) {
    throw cannotWrap();
  }

  @Override
  public void wrap(byte[] buffer, int offset, int length) {
    throw cannotWrap();
  }

  @Override
  public void wrap(ByteBuffer buffer) {
    throw cannotWrap();
  }

  @Override
  public void wrap(ByteBuffer buffer, int offset, int length) {
    throw cannotWrap();
  }

  @Override
  public void wrap(DirectBuffer buffer) {
    throw cannotWrap();
  }

  @Override
  public void wrap(DirectBuffer buffer, int offset, int length) {
    throw cannotWrap();
  }

  @Override
  public void wrap(long address, int length) {
    throw cannotWrap();
  }

  private static UnsupportedOperationException cannotWrap() {
    return new UnsupportedOperationException("this buffer belongs to Hotpair: write into it");
  }
}
