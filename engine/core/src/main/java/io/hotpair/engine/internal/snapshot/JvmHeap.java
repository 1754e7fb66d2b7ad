package io.hotpair.engine.internal.snapshot;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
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
    return sumOfOldPools(MemoryPoolMXBean::getUsage);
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
    return sumOfOldPools(MemoryPoolMXBean::getCollectionUsage);
  }

  private static long sumOfOldPools(Function<MemoryPoolMXBean, MemoryUsage> usageOf) {
    long bytes = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      // Eden and survivor spaces have no usage threshold, whatever the collector calls them.
      if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
        MemoryUsage usage = usageOf.apply(pool);
        bytes += usage == null ? 0 : usage.getUsed();
      }
    }
    return bytes;
  }
}
