package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.internal.snapshot.Heap;
import io.hotpair.engine.internal.snapshot.JvmHeap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Set;

/**
 * The heap that a scratch cluster may still take. Both nodes warm up at the same time, so a long
 * garbage collection or an {@link OutOfMemoryError} would hit both.
 */
final class HeapRoom {
  /** The serial and the parallel collector run a full collection when these reach their maximum. */
  private static final Set<String> OLD_POOLS = Set.of("Tenured Gen", "PS Old Gen");

  /** Room for the objects that one young collection promotes. */
  private static final long MARGIN_BYTES = 3 << 20;

  /**
   * How far the old generation may grow if it has less committed room, as after a replay. More
   * would admit large service instances, whose construction stalls both nodes.
   */
  private static final long GROWTH_BYTES = 32 << 20;

  private static final int SHARE_OF_FREE_HEAP = 4;

  private final Heap heap = JvmHeap.INSTANCE;
  private final long limitBytes;
  private final long grownOldBytes;

  /** Null with any other collector. */
  private final MemoryPoolMXBean oldPool;

  /** Grants at most a quarter of the heap that is free now. */
  HeapRoom() {
    limitBytes = heap.oldBytes() + (heap.maxBytes() - heap.oldBytes()) / SHARE_OF_FREE_HEAP;
    oldPool =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> OLD_POOLS.contains(pool.getName()))
            .findAny()
            .orElse(null);
    grownOldBytes = oldPool == null ? 0 : oldPool.getUsage().getUsed() + GROWTH_BYTES;
  }

  /** Returns the remaining room, which is negative once it is used up. */
  long bytes() {
    if (oldPool == null) {
      return limitBytes - heap.oldBytes();
    }
    MemoryUsage old = oldPool.getUsage();
    long capacity = Math.min(old.getMax(), Math.max(old.getCommitted(), grownOldBytes));
    return Math.min(limitBytes, capacity - MARGIN_BYTES) - old.getUsed();
  }
}
