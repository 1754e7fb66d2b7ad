package io.hotpair.engine.kernel.state;

import static io.hotpair.engine.kernel.state.BlockPool.BLOCK_LENGTH;
import static io.hotpair.engine.kernel.state.BlockPool.NONE;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The bytes of one cache's answers, back to back in blocks. An answer may continue in further
 * blocks. A block returns to the pool once all of its bytes are removed. Not thread-safe.
 */
final class AnswerBytes {
  // A block's header: the block in which its last answer continues, and the bytes not yet removed.
  // Those include the unwritten ones, so that adding an answer need not touch the header.
  private static final int NEXT = 0;
  private static final int LEFT = 4;
  private static final int HEADER_LENGTH = 8;

  private final BlockPool pool;
  private int lastBlock = NONE;

  /** The end of the last answer within {@link #lastBlock}. */
  private int end = BLOCK_LENGTH;

  private int blocks;

  AnswerBytes(BlockPool pool) {
    this.pool = pool;
  }

  /** Copies an answer from index 0 of a buffer, and returns its address. */
  long add(DirectBuffer answer, int length) {
    if (length == 0) {
      return 0;
    }
    if (end == BLOCK_LENGTH) {
      beginBlock();
    }
    long address = (long) lastBlock << Integer.SIZE | end;
    for (int done = write(answer, 0, length); done < length; done += write(answer, done, length)) {
      int full = lastBlock;
      beginBlock();
      pool.chunk(full).putInt(BlockPool.offset(full) + NEXT, lastBlock);
    }
    return address;
  }

  private void beginBlock() {
    lastBlock = pool.take();
    blocks++;
    end = HEADER_LENGTH;
    pool.chunk(lastBlock).putInt(BlockPool.offset(lastBlock) + LEFT, BLOCK_LENGTH - HEADER_LENGTH);
  }

  private int write(DirectBuffer answer, int from, int to) {
    int part = Math.min(to - from, BLOCK_LENGTH - end);
    pool.chunk(lastBlock).putBytes(BlockPool.offset(lastBlock) + end, answer, from, part);
    end += part;
    return part;
  }

  /** Returns a buffer with an answer at index 0, until the next call for any cache of the pool. */
  DirectBuffer get(long address, int length) {
    int block = (int) (address >> Integer.SIZE);
    int index = (int) address;
    if (length > 0 && index + length <= BLOCK_LENGTH) {
      return pool.view(block, index, length);
    }
    for (int done = 0; done < length; index = HEADER_LENGTH) {
      int part = Math.min(length - done, BLOCK_LENGTH - index);
      UnsafeBuffer chunk = pool.chunk(block);
      pool.scratch().putBytes(done, chunk, BlockPool.offset(block) + index, part);
      block = chunk.getInt(BlockPool.offset(block) + NEXT);
      done += part;
    }
    return pool.scratch();
  }

  void remove(long address, int length) {
    int block = (int) (address >> Integer.SIZE);
    int index = (int) address;
    for (int done = 0; done < length; index = HEADER_LENGTH) {
      int part = Math.min(length - done, BLOCK_LENGTH - index);
      UnsafeBuffer chunk = pool.chunk(block);
      int header = BlockPool.offset(block);
      int next = chunk.getInt(header + NEXT);
      int left = chunk.getInt(header + LEFT) - part;
      assert left >= 0 : "an answer is removed once";
      chunk.putInt(header + LEFT, left);
      if (left == 0) {
        pool.release(block);
        blocks--;
      }
      block = next;
      done += part;
    }
  }

  /** Gives up the unwritten rest of the last block, which would keep that block from the pool. */
  void seal() {
    remove((long) lastBlock << Integer.SIZE | end, BLOCK_LENGTH - end);
    end = BLOCK_LENGTH;
  }

  int blocks() {
    return blocks;
  }
}
