package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.function.DoubleSupplier;

/** Raises a notice while the heap is nearly full. It never causes a garbage collection. */
public final class HeapProbe {
  private static final double RAISE_SHARE = 0.85;
  private static final double CLEAR_SHARE = 0.75;
  private static final String NOTICE = "heap";

  private final Notices notices;
  private final DoubleSupplier share;

  /** Made in advance, because the heap may have no room for it later. */
  private final String text =
      "The heap of "
          + (Runtime.getRuntime().maxMemory() >> 20)
          + " MiB is nearly full, so a full garbage collection may soon cause a failover. If that"
          + " frees too little, this node stops, and the other node may stop too. Unless this"
          + " notice clears by itself, raise -Xmx and restart one node at a time.";

  private boolean isLow;

  public HeapProbe(Notices notices) {
    this(notices, HeapProbe::shareInUse);
  }

  HeapProbe(Notices notices, DoubleSupplier share) {
    this.notices = notices;
    this.share = share;
  }

  public void check() {
    double now = share.getAsDouble();
    if (!isLow && now > RAISE_SHARE) {
      notices.raise(NoticeCode.HEAP_LOW, NOTICE, text);
      isLow = true;
    } else if (isLow && now < CLEAR_SHARE) {
      notices.clear(NOTICE);
      isLow = false;
    }
  }

  /**
   * Returns the share of the heap that long-lived objects take. What the last collection retained
   * does not suffice: with a small young generation, the old one is first collected when the heap
   * is full.
   */
  private static double shareInUse() {
    Runtime runtime = Runtime.getRuntime();
    double max = runtime.maxMemory();
    double used = runtime.totalMemory() - runtime.freeMemory();
    if (used < max / 2) {
      return used / max; // the usual case allocates nothing
    }
    boolean hasEden = false;
    double oldUsed = 0;
    double oldRetained = 0;
    double oldMax = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() != MemoryType.HEAP) {
        continue;
      }
      // Eden and survivor spaces have no usage threshold, whatever the collector calls them.
      if (!pool.isUsageThresholdSupported()) {
        hasEden = true;
        continue;
      }
      MemoryUsage usage = pool.getUsage();
      MemoryUsage retained = pool.getCollectionUsage();
      oldUsed += usage.getUsed();
      oldRetained += retained == null ? 0 : retained.getUsed();
      oldMax += usage.getMax() > 0 ? usage.getMax() : max;
    }
    // Without an eden, as with ZGC, the use includes short-lived garbage.
    return Math.max(hasEden ? oldUsed / max : 0, oldRetained / Math.min(oldMax, max));
  }
}
