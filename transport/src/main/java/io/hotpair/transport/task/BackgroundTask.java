package io.hotpair.transport.task;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Wraps a periodic task, so that it never ends silently (S11). After a failed cycle, the task
 * either runs again, or its failure goes to the caller, which stops the process. A query can fill
 * the heap of both nodes for a while, so a lack of memory should be fatal only if it can damage the
 * state.
 *
 * <p>While the heap is full, each allocation stops the process for several full collections, so the
 * query would never get to end. A task therefore rests after an {@link Error}, and reports it
 * later. All tasks resume at the same moments, so that they share those collections. Not
 * thread-safe.
 */
public final class BackgroundTask implements Agent {
  private static final long LEAST_REST_NS = TimeUnit.SECONDS.toNanos(2);

  /** A rest ends at a multiple of this on the clock. */
  private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(4);

  private final Agent agent;
  private final Predicate<Throwable> isFatal;
  private final ErrorHandler report;
  private final NanoClock clock;

  /** The {@link Error} of the last cycle, or null. */
  private Throwable lastError;

  private long resumeNs;

  /**
   * Wraps a task.
   *
   * @param isFatal must allocate nothing.
   * @param report receives each failure that is not fatal.
   */
  public BackgroundTask(
      Agent agent, Predicate<Throwable> isFatal, ErrorHandler report, NanoClock clock) {
    this.clock = clock;
    this.agent = agent;
    this.isFatal = isFatal;
    this.report = report;
    // Loading a class needs memory, so the failure path's classes are loaded now.
    var _ =
        List.of(
            AgentTerminationException.class,
            InterruptedException.class,
            Error.class,
            RuntimeException.class,
            Thread.class,
            Math.class,
            NanoClock.class,
            LangUtil.class);
  }

  /** Returns one cycle of a task that no failure ends. The caller must sleep between the cycles. */
  public static Runnable retried(Runnable cycle, ErrorHandler report) {
    return new BackgroundTask(new Cycle(cycle), _ -> false, report, SystemNanoClock.INSTANCE)
        ::doWork;
  }

  private record Cycle(Runnable work) implements Agent {
    @Override
    public int doWork() {
      work.run();
      return 0;
    }

    @Override
    public String roleName() {
      return "cycle";
    }
  }

  @Override
  public int doWork() {
    if (lastError != null) {
      if (clock.nanoTime() - resumeNs < 0) {
        return 0;
      }
      tryToReport(lastError);
      lastError = null;
    }
    try {
      return agent.doWork();
    } catch (Throwable e) {
      if (e instanceof AgentTerminationException
          || e instanceof InterruptedException
          || isFatal.test(e)) {
        LangUtil.rethrowUnchecked(e);
      }
      if (e instanceof Error) {
        lastError = e;
        resumeNs = Math.ceilDiv(clock.nanoTime() + LEAST_REST_NS, ROUND_NS) * ROUND_NS;
      } else {
        tryToReport(e);
      }
      return 0;
    }
  }

  private void tryToReport(Throwable failure) {
    try {
      // An interrupt means that the process is closing, which is no fault of the task.
      if (!Thread.currentThread().isInterrupted()) {
        report.onError(failure);
      }
    } catch (RuntimeException | Error e) {
      // The report needs memory too. A lasting failure is reported in a later cycle.
    }
  }

  @Override
  public void onStart() {
    agent.onStart();
  }

  @Override
  public void onClose() {
    agent.onClose();
  }

  @Override
  public String roleName() {
    return agent.roleName();
  }
}
