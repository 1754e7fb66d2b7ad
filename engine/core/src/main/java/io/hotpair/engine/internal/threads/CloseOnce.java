package io.hotpair.engine.internal.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Implements {@code close()} for a public component, so that it can be called from any thread,
 * repeatedly and concurrently.
 *
 * <p>The release action runs once, on its own thread, for two reasons. First, the caller may be one
 * of the threads that the action has to stop. Second, the caller may be interrupted. Agrona would
 * then not wait for an agent, and the agent's buffers would be unmapped while it runs.
 */
public final class CloseOnce {
  private static final long CHECK_INTERVAL_MS = 50;

  private final Runnable release;
  private final Consumer<Throwable> onUnawaitedFailure;
  private final AtomicBoolean isStarted = new AtomicBoolean();

  /** Completes with the release action's exception, or with null on success. */
  private final CompletableFuture<Throwable> outcome = new CompletableFuture<>();

  private volatile Thread releasing;

  /**
   * Creates an instance.
   *
   * @param onUnawaitedFailure receives the release action's exception if the first caller did not
   *     wait for the action
   */
  public CloseOnce(Runnable release, Consumer<Throwable> onUnawaitedFailure) {
    this.release = release;
    this.onUnawaitedFailure = onUnawaitedFailure;
  }

  /**
   * Creates an instance that prints the release action's exception to standard error if no caller
   * waits for it.
   */
  public CloseOnce(Runnable release) {
    this(release, failure -> System.err.println("hotpair: close() failed: " + failure));
  }

  /**
   * Starts the release action if it has not started yet, and waits for it unless the caller is a
   * callback. The call that started the action rethrows any exception from it.
   */
  public void close() {
    closeWithin(Long.MAX_VALUE);
  }

  /** Like {@link #close}, but waits for a limited time; the release then continues by itself. */
  public void closeWithin(long timeoutNs) {
    boolean isFirst = isStarted.compareAndSet(false, true);
    if (isFirst) {
      CallbackThreads.start("hotpair-close", this::runRelease);
    }
    boolean isAwaited = !CallbackThreads.isCurrentMarked() && await(timeoutNs);
    if (!isFirst) {
      return;
    }
    if (!isAwaited) {
      var unused = outcome.thenAccept(this::reportUnawaited);
    } else if (outcome.join() instanceof RuntimeException exception) {
      throw exception;
    } else if (outcome.join() instanceof Error error) {
      throw error;
    }
  }

  private void runRelease() {
    releasing = Thread.currentThread();
    try {
      release.run();
      outcome.complete(null);
    } catch (Throwable e) {
      outcome.complete(e);
    }
  }

  /**
   * Returns whether the release has ended. An interrupt is preserved, and does not end the wait.
   */
  private boolean await(long timeoutNs) {
    // The release runs the last callbacks, which may call close() or System.exit, too.
    boolean canEnd = releasing != Thread.currentThread();
    long startNs = System.nanoTime();
    boolean isInterrupted = false;
    while (!outcome.isDone() && canEnd && System.nanoTime() - startNs < timeoutNs) {
      try {
        outcome.get(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        isInterrupted = true;
      } catch (TimeoutException e) {
        canEnd = releasing == null || !CallbackThreads.isExiting(releasing);
      } catch (ExecutionException e) {
        throw new IllegalStateException("invariant: the outcome completes normally", e);
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    return outcome.isDone();
  }

  private void reportUnawaited(Throwable failure) {
    if (failure != null) {
      onUnawaitedFailure.accept(failure);
    }
  }
}
