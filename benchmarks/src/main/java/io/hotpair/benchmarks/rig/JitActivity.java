package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.internal.warmup.CompilerThreads;
import io.hotpair.engine.internal.warmup.CompilerWatch;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Observes the JIT compilers of some JVMs, in the same way for every system. Not thread-safe. */
public final class JitActivity {
  /** With a sample each second, quiet compilers together use at most 5% of a core. */
  private static final int QUIET_SECONDS = 3;

  /** Compilers that have a backlog get more than this of a second, even on busy cores. */
  private static final long BUSY_MS = 150;

  private final LongSupplier cpuMs;
  private final long startMs;
  private final long startNs = System.nanoTime();
  private final CompilerWatch watch;
  private long checkedMs;
  private boolean wasBusy;

  JitActivity(LongSupplier cpuMs) {
    this.cpuMs = cpuMs;
    startMs = cpuMs.getAsLong();
    watch = new CompilerWatch(cpuMs, QUIET_SECONDS);
    watch.onTime(System.nanoTime());
  }

  /** Starts observing this process, which runs the clients. */
  static JitActivity ofClient() {
    return new JitActivity(clientMs());
  }

  /** Starts observing a system's processes. */
  static JitActivity of(Trial trial) {
    return new JitActivity(serversMs(trial));
  }

  /** Starts observing both. */
  static JitActivity ofClientAnd(Trial trial) {
    return ofClientAnd(trial.system(), trial::poll);
  }

  /** {@code poll} keeps the clients alive while other hosts are asked. */
  public static JitActivity ofClientAnd(RunningSystem system, Runnable poll) {
    LongSupplier client = clientMs();
    LongSupplier servers = system.cpuMs(CompilerThreads.ANY, poll);
    return new JitActivity(() -> client.getAsLong() + servers.getAsLong());
  }

  private static LongSupplier serversMs(Trial trial) {
    return trial.system().cpuMs(CompilerThreads.ANY, trial::poll);
  }

  private static LongSupplier clientMs() {
    return CompilerThreads.cpuMs(List.of(Path.of("/proc/self")));
  }

  /** Returns the compilers' CPU time since the start. */
  long sampleMs() {
    return cpuMs.getAsLong() - startMs;
  }

  /** Returns the compilers' share of a core since the start, in percent. */
  public double percentOfCore() {
    return 100.0 * TimeUnit.MILLISECONDS.toNanos(sampleMs()) / (System.nanoTime() - startNs);
  }

  /** Returns whether the compilers had much work before the last call of {@link #isQuiet}. */
  boolean wasBusy() {
    return wasBusy;
  }

  /** Call this once a second. Compilers whose times cannot be read never count as quiet. */
  boolean isQuiet(long nowNs) {
    watch.onTime(nowNs);
    long usedMs = sampleMs();
    wasBusy = usedMs - checkedMs > BUSY_MS;
    checkedMs = usedMs;
    return startMs > 0 && watch.isQuiet();
  }
}
