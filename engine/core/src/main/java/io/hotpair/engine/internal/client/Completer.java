package io.hotpair.engine.internal.client;

import io.hotpair.engine.events.NoticeCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Completes futures on callback threads, so that the application's continuations never run on the
 * session's thread.
 *
 * <p>Normally there is one callback thread. Another thread is added whenever completions are
 * waiting and all threads are inside continuations. The pool has no fixed size, because a
 * continuation may wait for a future that is queued after it. Instead, new requests are refused
 * while too many threads are busy. This bounds the number of threads without a risk of deadlock.
 */
public final class Completer {
  public static final int MAX_BUSY_THREADS = 256;

  /** The interval at which {@link #relieve} must be called. */
  public static final long RELIEF_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);

  /** Spare threads end once no thread has been added for this many intervals. */
  static final long CALM_INTERVALS = TimeUnit.SECONDS.toNanos(5) / RELIEF_INTERVAL_NS;

  private final int maxPending;
  private final AtomicInteger pending = new AtomicInteger();
  private volatile boolean isSaturated;

  // Guarded by this.
  private final Queue<Completion<?>> queue = new ArrayDeque<>();
  private final List<Worker> workers = new ArrayList<>();
  private long taken;
  private long addedAtLastRelief;
  private long calmIntervals;
  private boolean isShutDown;

  private record Completion<T>(
      CompletableFuture<T> future, T value, Throwable failure, boolean isAdmitted) {
    void run() {
      if (failure == null) {
        future.complete(value);
      } else {
        future.completeExceptionally(failure);
      }
    }
  }

  public Completer(int maxPending) {
    this.maxPending = maxPending;
  }

  /**
   * Counts a new request as pending and returns null. If the request must be refused, returns the
   * reason instead.
   */
  public String admit() {
    if (isSaturated) {
      return saturation();
    }
    if (pending.getAndUpdate(count -> count < maxPending ? count + 1 : count) < maxPending) {
      return null;
    }
    return maxPending + " requests are pending. Retry later, or raise maxPending.";
  }

  /** Undoes {@link #admit} for a request that the caller fails by itself. */
  public void release() {
    pending.decrementAndGet();
  }

  public int pending() {
    return pending.get();
  }

  /** Describes the blocked continuations, or returns null if there are not too many. */
  public String problem() {
    return isSaturated ? saturation() : null;
  }

  private static String saturation() {
    return NoticeCode.CALLBACKS_BLOCKED.message(
        MAX_BUSY_THREADS
            + " or more continuations have not returned. New requests are refused until some do."
            + " Run slow continuations on an executor of your own, for example with"
            + " thenApplyAsync.");
  }

  /** Queues the completion of an admitted request. */
  public synchronized <T> void completeAdmitted(
      CompletableFuture<T> future, T value, Throwable failure) {
    queue.add(new Completion<>(future, value, failure, true));
  }

  /** Queues the completion of any other future. */
  public synchronized <T> void complete(CompletableFuture<T> future, T value, Throwable failure) {
    queue.add(new Completion<>(future, value, failure, false));
  }

  /** Wakes a thread to run the queued completions. One call per batch saves context switches. */
  public synchronized void flush() {
    if (!queue.isEmpty()) {
      if (workers.isEmpty()) {
        addWorker();
      }
      notify();
    }
  }

  /** Wakes or adds a thread if a completion has been waiting since the previous call. */
  public synchronized void relieve() {
    int busy = busyWorkers();
    isSaturated = busy >= MAX_BUSY_THREADS;
    boolean isWaiting = taken < addedAtLastRelief;
    if (isWaiting && busy == workers.size()) {
      calmIntervals = 0;
      addWorker();
    } else if (++calmIntervals == CALM_INTERVALS || isWaiting) {
      notifyAll();
    }
    addedAtLastRelief = taken + queue.size();
  }

  private int busyWorkers() {
    int busy = 0;
    for (int i = 0; i < workers.size(); i++) {
      busy += workers.get(i).current == null ? 0 : 1;
    }
    return busy;
  }

  private void addWorker() {
    Worker worker = new Worker();
    try {
      DaemonThreads.start("hotpair-client-callback", worker);
      workers.add(worker);
    } catch (OutOfMemoryError e) {
      isSaturated = true; // no thread could be created; relieve() tries again
    }
  }

  /** Waits until every queued future is done, but not for its continuations. */
  public void shutDown() {
    flush();
    while (!tryShutDown()) {
      LockSupport.parkNanos(RELIEF_INTERVAL_NS);
      relieve();
    }
  }

  private synchronized boolean tryShutDown() {
    isShutDown =
        queue.isEmpty()
            && workers.stream().allMatch(w -> w.current == null || w.current.future.isDone());
    notifyAll();
    return isShutDown;
  }

  /** Returns the worker's next completion, or null if the worker is to end. */
  private synchronized Completion<?> next(Worker worker) {
    worker.current = null;
    while (queue.isEmpty()) {
      if (isShutDown || (calmIntervals >= CALM_INTERVALS && workers.size() - busyWorkers() > 1)) {
        workers.remove(worker);
        return null;
      }
      try {
        wait();
      } catch (InterruptedException e) {
        // Only the shutdown ends the last worker: futures would be left incomplete.
      }
    }
    taken++;
    worker.current = queue.remove();
    return worker.current;
  }

  private final class Worker implements Runnable {
    /** Guarded by the completer. */
    private Completion<?> current;

    @Override
    public void run() {
      for (Completion<?> completion = next(this); completion != null; completion = next(this)) {
        if (completion.isAdmitted) {
          release(); // first, so that a continuation finds room for its next request
        }
        completion.run();
        Thread.interrupted(); // one continuation's flag must not reach the next
      }
    }
  }
}
