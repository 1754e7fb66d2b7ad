package io.hotpair.engine.internal.host;

import io.hotpair.engine.internal.threads.AgentThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Runs the agents of several components on one thread. If an agent fails, the other agents keep
 * running. Agents can be added and removed while the thread runs.
 */
final class DutyThread implements Agent, AutoCloseable {
  private static final int TASKS = 64;
  private static final long CHECK_INTERVAL_MS = 50;

  private final ManyToOneConcurrentArrayQueue<FutureTask<?>> tasks =
      new ManyToOneConcurrentArrayQueue<>(TASKS);
  private final List<Duty> duties = new ArrayList<>();
  private final Runnable wake;
  private final AgentThread thread;
  private volatile boolean isEnded;

  /** An agent and its error handler. */
  private static final class Duty {
    private final Agent agent;
    private final ErrorHandler errorHandler;
    private boolean isEnded;

    Duty(Agent agent, ErrorHandler errorHandler) {
      this.agent = agent;
      this.errorHandler = errorHandler;
    }

    int runCycle() {
      if (isEnded) {
        return 0;
      }
      try {
        return agent.doWork();
      } catch (AgentTerminationException e) {
        end();
      } catch (Throwable e) {
        errorHandler.onError(e);
      }
      return 0;
    }

    void end() {
      if (!isEnded) {
        isEnded = true;
        try {
          agent.onClose();
        } catch (RuntimeException e) {
          errorHandler.onError(e); // Only this component is affected.
        }
      }
    }
  }

  DutyThread(IdleStrategy idle, ErrorHandler errorHandler, int core, Runnable wake) {
    this.wake = wake;
    thread = new AgentThread(new PinnedAgent(this, core), idle, errorHandler);
  }

  void add(Agent agent, ErrorHandler errorHandler) {
    call(() -> {
      agent.onStart();
      return duties.add(new Duty(agent, errorHandler));
    });
  }

  /** Removes an agent. The agent is never called again after this method returns. */
  void remove(Agent agent) {
    call(() -> {
      duties.stream().filter(duty -> duty.agent == agent).forEach(Duty::end);
      return duties.removeIf(duty -> duty.agent == agent);
    });
  }

  /**
   * Runs a task on the duty thread between two duty cycles, and waits for the result. If the duty
   * thread has ended, the caller runs the task instead. That is safe because no other thread uses
   * the media driver by then.
   */
  <T> T call(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    if (thread.isCurrent()) {
      task.run(); // a callback on this thread would otherwise wait for itself
    }
    while (!task.isDone() && !hasEnded() && !tasks.offer(task)) {
      Thread.onSpinWait();
    }
    wake.run();
    try {
      while (true) {
        try {
          return task.get(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          if (hasEnded() || thread.isExiting()) {
            runInPlace(task);
          }
        }
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private boolean hasEnded() {
    return isEnded || thread.hasEnded();
  }

  /**
   * Runs a task on the calling thread, after the duty thread has stopped. This method is
   * synchronized because several components may close at once, and the list of agents is not
   * thread-safe.
   */
  private synchronized void runInPlace(FutureTask<?> task) {
    task.run();
  }

  @Override
  public int doWork() {
    int work = 0;
    FutureTask<?> task = tasks.poll();
    if (task != null) {
      task.run();
      work++;
    }
    for (int i = 0; i < duties.size(); i++) {
      work += duties.get(i).runCycle();
    }
    return work;
  }

  @Override
  public void onClose() {
    duties.forEach(Duty::end);
    isEnded = true;
  }

  @Override
  public String roleName() {
    return "hotpair-duty";
  }

  @Override
  public void close() {
    thread.close();
  }
}
