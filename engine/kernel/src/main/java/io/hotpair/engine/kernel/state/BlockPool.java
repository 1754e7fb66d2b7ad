package io.hotpair.engine.kernel.state;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory for cached answers and checksums. A node keeps it outside the heap, because a garbage
 * collector would copy hundreds of megabytes of it during its pauses.
 *
 * <p>The pool grows in chunks, and hands out blocks of one size. Any free block suits any need, so
 * the pool never exceeds its peak use by more than a chunk. Not thread-safe.
 */
public final class BlockPool {
  static final int BLOCK_LENGTH = 1024;

  /** The number of no block, so that a new table refers to none. */
  static final int NONE = 0;

  /** A chunk has at most 256 KiB, which take about 0.1 ms to allocate and touch. */
  private static final int CHUNK_SHIFT = 8;

  private static final int CHUNK_BLOCKS = 1 << CHUNK_SHIFT;

  private final List<UnsafeBuffer> chunks = new ArrayList<>();
  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
  private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer(0);
  private IntFunction<UnsafeBuffer> allocator = length -> new UnsafeBuffer(new byte[length]);

  /** The first free block. Each free block begins with the number of the next. */
  private int free = NONE;

  private int used;

  /** Sets the source of further chunks, which is the heap by default. */
  void allocateWith(IntFunction<UnsafeBuffer> value) {
    allocator = value;
  }

  /** Returns a block with arbitrary content. */
  int take() {
    if (free == NONE) {
      // The first chunks are small, because most pools stay small.
      int blocks = 1 << Math.min(chunks.size(), CHUNK_SHIFT);
      chunks.add(allocator.apply(blocks * BLOCK_LENGTH));
      listAsFree(chunks.size() - 1);
    }
    int block = free;
    free = chunk(block).getInt(offset(block));
    used++;
    return block;
  }

  private void listAsFree(int chunk) {
    for (int i = chunks.get(chunk).capacity() / BLOCK_LENGTH - 1; i >= 0; i--) {
      push((chunk + 1) * CHUNK_BLOCKS + i);
    }
  }

  private void push(int block) {
    chunk(block).putInt(offset(block), free);
    free = block;
  }

  void release(int block) {
    assert used > 0 : "only a block that was taken is released";
    used--;
    push(block);
  }

  /** Returns the buffer that has a block at its {@link #offset}. */
  UnsafeBuffer chunk(int block) {
    return chunks.get((block >> CHUNK_SHIFT) - 1);
  }

  static int offset(int block) {
    return (block & (CHUNK_BLOCKS - 1)) * BLOCK_LENGTH;
  }

  /** Returns a part of a block at index 0, until the next call. */
  DirectBuffer view(int block, int index, int length) {
    view.wrap(chunk(block), offset(block) + index, length);
    return view;
  }

  /** Returns a buffer in which to join the parts of several blocks. */
  MutableDirectBuffer scratch() {
    return scratch;
  }

  int usedBlocks() {
    return used;
  }

  /** Takes all blocks back. Their users must not be used again. */
  void reset() {
    free = NONE;
    used = 0;
    for (int chunk = chunks.size() - 1; chunk >= 0; chunk--) {
      listAsFree(chunk);
    }
  }
}
