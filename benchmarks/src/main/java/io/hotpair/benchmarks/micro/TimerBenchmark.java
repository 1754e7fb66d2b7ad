package io.hotpair.benchmarks.micro;

import io.hotpair.engine.kernel.state.TimerTable;
import java.util.Random;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures timers for an engine that schedules one timer per order and cancels most of them. */
@State(Scope.Thread)
public class TimerBenchmark extends NanosBenchmark {
  private static final int SPAN_NS = 1_000_000_000;
  private static final int STEP_NS = 1_000;
  private static final long BEGIN_NS = 1_767_225_600_000_000_000L;

  /** The number of pending timers. */
  @Param({"100", "300000"})
  public int pending;

  private final TimerTable timers = new TimerTable();
  private final Random random = new Random(1);
  private long nowNs = BEGIN_NS;
  private long next;

  @Setup
  public void setUp() {
    while (timers.size() < pending) {
      schedule();
    }
  }

  private void schedule() {
    timers.schedule(next++, nowNs + random.nextInt(SPAN_NS));
  }

  /** Schedules a timer, cancels the oldest timer, and polls for expired timers. */
  @Benchmark
  public int scheduleAndCancel() {
    schedule();
    timers.cancel(next - pending);
    nowNs += STEP_NS;
    return timers.pollDue(nowNs, (id, deadlineNs) -> timers.cancel(id), 16);
  }
}
