package io.hotpair.engine.internal.snapshot;

import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/** The memory in which one state caches its answers. Not thread-safe. */
@NullMarked
public interface CacheMemory extends AutoCloseable {
  /** Returns a buffer with arbitrary content. */
  UnsafeBuffer allocate(int length);

  /** Frees all buffers. No thread may use the state any longer. */
  @Override
  default void close() {}
}
