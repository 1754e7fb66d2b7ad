package io.hotpair.engine.internal.snapshot;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The heap of this JVM. */
public enum JvmHeap implements Heap {
  INSTANCE;

  @Override
  public long maxBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public long usedBytes() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  @Override
  public long oldBytes() {
    List<MemoryPoolMXBean> old = oldPools();
    // Without generations, the heap's use is mostly short-lived garbage.
    return old.isEmpty() ? retainedBytes() : sum(old, MemoryPoolMXBean::getUsage);
  }

  /** Returns the most that long-lived objects can take. */
  public long oldLimitBytes() {
    return oldPools().stream()
        .mapToLong(pool -> pool.getUsage().getMax())
        .filter(max -> max > 0)
        .min()
        .orElse(maxBytes());
  }

  @Override
  public double directShare() {
    long used =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .mapToLong(BufferPoolMXBean::getTotalCapacity)
            .sum();
    return (double) used / maxDirectBytes();
  }

  /** Returns the limit on direct buffers. */
  public static long maxDirectBytes() {
    HotSpotDiagnosticMXBean options =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long given =
        options == null ? 0 : Long.parseLong(options.getVMOption("MaxDirectMemorySize").getValue());
    return given > 0 ? given : Runtime.getRuntime().maxMemory();
  }

  @Override
  public CacheMemory newCacheMemory() {
    return new NativeMemory();
  }

  @Override
  public long retainedBytes() {
    List<MemoryPoolMXBean> old = oldPools();
    return sum(old.isEmpty() ? pools() : old, MemoryPoolMXBean::getCollectionUsage);
  }

  private static List<MemoryPoolMXBean> pools() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .toList();
  }

  private static List<MemoryPoolMXBean> oldPools() {
    return pools().stream()
        .filter(pool -> pool.getName().contains("Old") || pool.getName().contains("Tenured"))
        .toList();
  }

  private static long sum(
      List<MemoryPoolMXBean> pools, Function<MemoryPoolMXBean, MemoryUsage> usageOf) {
    return pools.stream()
        .map(usageOf)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }
}
