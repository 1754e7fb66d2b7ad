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
 * <p>The action that releases the component's resources runs once, on its own thread, for two
 * reasons. First, the caller may be one of the threads that the action has to stop. Second, the
 * caller may be interrupted. On an interrupted thread, Agrona does not wait for an agent to stop,
 * so buffers would be unmapped while the agent still uses them.
 */
public final class CloseOnce {
  private static final long CHECK_INTERVAL_MS = 50;
  private static final long EXIT_TIMEOUT_MS = 1_000;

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

  /**
   * Works like {@link #close}, but waits only for the given time. After a timeout, the release
   * action continues in the background.
   */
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
   * Waits for the release action, and returns whether it finished in time. An interrupt does not
   * end the wait, and the interrupt flag is restored afterwards.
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
    if (outcome.isDone() && canEnd) {
      try {
        releasing.join(EXIT_TIMEOUT_MS); // an application server looks for threads right after this
      } catch (InterruptedException e) {
        isInterrupted = true;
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
