package io.hotpair.engine.process.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import io.hotpair.engine.internal.snapshot.JvmHeap;
import io.hotpair.transport.task.BackgroundTask;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a server's heap in proportion to its live objects. Shenandoah and ZGC would otherwise let
 * garbage fill the heap's limit, which is half of the host. They would also measure the state only
 * then. The other collectors ignore this limit.
 */
public final class SoftHeapLimit {
  private static final String OPTION = "SoftMaxHeapSize";
  private static final Set<VMOption.Origin> NOT_GIVEN =
      Set.of(VMOption.Origin.DEFAULT, VMOption.Origin.ERGONOMIC);

  /** A collection visits all live objects, so it should free twice as much. */
  private static final int FACTOR = 3;

  private static final long LEAST_BYTES = 256 << 20;

  /** In a small heap, the least limit is this fraction. */
  private static final int LEAST_DIVISOR = 4;

  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final HotSpotDiagnosticMXBean options;
  private final List<GarbageCollectorMXBean> collectors;
  private long seenCycles = -1;

  private SoftHeapLimit(HotSpotDiagnosticMXBean options, List<GarbageCollectorMXBean> collectors) {
    this.options = options;
    this.collectors = collectors;
  }

  /** Adapts the limit after each collection until the process ends, unless the user has set it. */
  public static void follow() {
    Thread.ofPlatform().name("hotpair-heap-limit").daemon().start(SoftHeapLimit::run);
  }

  /** This polls, because with a full heap each notification would cause the next collection. */
  private static void run() {
    var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    List<GarbageCollectorMXBean> concurrent =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> collector.getName().endsWith("Cycles"))
            .toList();
    if (concurrent.isEmpty() || !NOT_GIVEN.contains(options.getVMOption(OPTION).getOrigin())) {
      return;
    }
    Runnable task =
        BackgroundTask.retried(
            new SoftHeapLimit(options, concurrent)::adapt,
            error ->
                System.err.println("hotpair: the heap's soft limit was not adapted: " + error));
    while (!Thread.currentThread().isInterrupted()) {
      task.run();
      LockSupport.parkNanos(INTERVAL_NS);
    }
  }

  private void adapt() {
    long cycles = 0;
    for (int i = 0; i < collectors.size(); i++) { // a quiet server allocates nothing
      cycles += collectors.get(i).getCollectionCount();
    }
    if (cycles != seenCycles) {
      JvmHeap heap = JvmHeap.INSTANCE;
      options.setVMOption(OPTION, Long.toString(bytes(heap.retainedBytes(), heap.maxBytes())));
      seenCycles = cycles;
    }
  }

  static long bytes(long retainedBytes, long maxBytes) {
    return Math.clamp(
        FACTOR * retainedBytes, Math.min(LEAST_BYTES, maxBytes / LEAST_DIVISOR), maxBytes);
  }
}
