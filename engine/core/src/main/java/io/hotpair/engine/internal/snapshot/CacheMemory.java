package io.hotpair.engine.internal.snapshot;

import org.agrona.concurrent.UnsafeBuffer;

/** The memory in which one state caches its answers. Not thread-safe. */
public interface CacheMemory extends AutoCloseable {
  /** Returns a buffer with arbitrary content. */
  UnsafeBuffer allocate(int length);

  /** Frees all buffers. No thread may use the state any longer. */
  @Override
  default void close() {}
}
