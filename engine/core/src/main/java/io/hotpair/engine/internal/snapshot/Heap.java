package io.hotpair.engine.internal.snapshot;

import org.agrona.concurrent.UnsafeBuffer;

/** The size and use of the Java heap. No method triggers a garbage collection. */
public interface Heap {
  /** Returns the limit set by {@code -Xmx}. */
  long maxBytes();

  /** Returns the bytes in use, including garbage. This is cheap enough to call for every record. */
  long usedBytes();

  /**
   * Returns the bytes that have outlived a collection, including what has become garbage since. No
   * long-lived state is larger, unless it has grown within the current collection cycle.
   */
  default long oldBytes() {
    return retainedBytes();
  }

  /** Returns the share of {@code -XX:MaxDirectMemorySize} that is in use, from 0 to 1. */
  default double directShare() {
    return 0;
  }

  /** Returns the memory for one state's cached answers. The caller must close it. */
  default CacheMemory newCacheMemory() {
    return length -> new UnsafeBuffer(new byte[length]);
  }

  /** Returns the bytes that survived the last old-generation collection, or 0 if there was none. */
  long retainedBytes();
}
