package io.hotpair.engine.lab.drill.proof;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An append-only store for answer bytes, in off-heap chunks. Not thread-safe. */
final class AnswerStore {
  private static final int CHUNK_BITS = 22;
  private static final int CHUNK_LENGTH = 1 << CHUNK_BITS;

  private final List<UnsafeBuffer> chunks = new ArrayList<>();
  private long end;

  /** Appends bytes, and returns their position. */
  long add(DirectBuffer source, int offset, int length) {
    if (length > CHUNK_LENGTH) {
      throw new IllegalArgumentException("answer of " + length + " bytes");
    }
    long chunkEnd = (end + CHUNK_LENGTH - 1) & -CHUNK_LENGTH;
    long at = end + length > chunkEnd ? chunkEnd : end;
    int chunk = (int) (at >>> CHUNK_BITS);
    if (chunk == chunks.size()) {
      chunks.add(new UnsafeBuffer(ByteBuffer.allocateDirect(CHUNK_LENGTH)));
    }
    if (length > 0) {
      buffer(at).putBytes(offset(at), source, offset, length);
    }
    end = at + length;
    return at;
  }

  UnsafeBuffer get(long at, int length) {
    return new UnsafeBuffer(buffer(at), offset(at), length);
  }

  private UnsafeBuffer buffer(long at) {
    return chunks.get((int) (at >>> CHUNK_BITS));
  }

  private static int offset(long at) {
    return (int) at & (CHUNK_LENGTH - 1);
  }
}
