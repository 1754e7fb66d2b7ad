package io.hotpair.engine.internal.warmup;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Detects that the JIT compiler has gone quiet. Not thread-safe. */
public final class CompilerWatch {
  /**
   * The JVM adds a compilation's time only when the compilation ends. The window is therefore
   * longer than the compilation of a large method.
   */
  static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(1500);

  /** A tenth of the window. Rarely called methods keep the compiler from ever stopping entirely. */
  static final long QUIET_MS = 150;

  private static final int SAMPLES = 6;
  private static final int USUAL_CALLS = 5_000;

  private final LongSupplier compiledMs;
  private final long[] samples = new long[SAMPLES];
  private long count;
  private long nextSampleNs;
  private boolean isQuiet;

  /** Watches this JVM. A JVM that does not report its compilation time always counts as quiet. */
  public CompilerWatch() {
    this(ofThisJvm());
  }

  CompilerWatch(LongSupplier compiledMs) {
    this.compiledMs = compiledMs;
  }

  private static LongSupplier ofThisJvm() {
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

  /**
   * Returns whether the compiler was nearly idle during the last window. Call this often, and only
   * while the code in question is running.
   */
  public boolean isQuiet(long nowNs) {
    if (count == 0 || nowNs - nextSampleNs >= 0) {
      nextSampleNs = nowNs + WINDOW_NS / SAMPLES;
      int oldest = (int) (count % SAMPLES);
      long totalMs = compiledMs.getAsLong();
      isQuiet = count >= SAMPLES && totalMs - samples[oldest] <= QUIET_MS;
      samples[oldest] = totalMs;
      count++;
    }
    return isQuiet;
  }
}
