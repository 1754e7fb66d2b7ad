package io.hotpair.engine.internal.warmup;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Detects that the JIT compiler has gone quiet. Not thread-safe. */
public final class CompilerWatch {
  /** Longer than the compilation of a large method on a free core. */
  static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(1500);

  /** A tenth of the window. Rarely called methods keep the compiler from ever stopping entirely. */
  static final long QUIET_MS = 150;

  /** A third of the window's second half. */
  static final long BEHIND_MS = 250;

  static final int INTERVALS = 6;
  private static final int USUAL_CALLS = 5_000;

  private final LongSupplier compiledMs;
  private final long[] samples;
  private final int intervals;
  private int count;
  private long nextSampleNs;

  /** Watches this JVM. A JVM that does not report its compilation time always counts as quiet. */
  public CompilerWatch() {
    this(ofThisJvm(), INTERVALS);
  }

  /** Watches any compilers, over a window of this many intervals between samples. */
  public CompilerWatch(LongSupplier compiledMs, int intervals) {
    this.intervals = intervals;
    samples = new long[intervals + 1];
    this.compiledMs = compiledMs;
  }

  /**
   * Prefers the kernel's account of the C2 threads. The JVM counts a compilation only when it ends,
   * so a compiler that is short of CPU time would look quiet for seconds.
   */
  private static LongSupplier ofThisJvm() {
    LongSupplier busyMs = CompilerThreads.busyMs();
    if (busyMs.getAsLong() > 0) {
      return busyMs;
    }
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return compiler != null && compiler.isCompilationTimeMonitoringSupported()
        ? compiler::getTotalCompilationTime
        : () -> 0;
  }

  /** Returns the number of calls after which this JVM compiles a method for the last time. */
  public static int callsToCompile() {
    try {
      HotSpotDiagnosticMXBean options =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      boolean isOptimizing = options.getVMOption("TieredStopAtLevel").getValue().equals("4");
      String threshold = isOptimizing ? "Tier4InvocationThreshold" : "Tier3InvocationThreshold";
      return Integer.parseInt(options.getVMOption(threshold).getValue());
    } catch (RuntimeException e) {
      return USUAL_CALLS; // this JVM is not HotSpot
    }
  }

  /** Takes a sample if one is due. Call this often, and only while the code in question runs. */
  public void onTime(long nowNs) {
    if (count == 0 || nowNs - nextSampleNs >= 0) {
      nextSampleNs = nowNs + WINDOW_NS / INTERVALS;
      samples[count++ % samples.length] = compiledMs.getAsLong();
    }
  }

  /** Returns whether the compiler was nearly idle during the whole window. */
  public boolean isQuiet() {
    return count > intervals && compiledMsIn(intervals) <= QUIET_MS;
  }

  /** Returns whether the compiler has recently had more work than it could do at once. */
  public boolean isBehind() {
    return count > intervals / 2 && compiledMsIn(intervals / 2) > BEHIND_MS;
  }

  private long compiledMsIn(int recent) {
    int last = count - 1;
    return samples[last % samples.length] - samples[(last - recent) % samples.length];
  }
}
