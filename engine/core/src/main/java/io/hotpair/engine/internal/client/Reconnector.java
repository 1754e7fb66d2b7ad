package io.hotpair.engine.internal.client;

import io.hotpair.engine.internal.threads.Backoff;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Replaces a lost connection, with back-off. Closing and opening a media driver can block for
 * seconds, so another thread does both while the session's thread enforces deadlines.
 */
public final class Reconnector {
  private final Executor executor;
  private final Backoff backoff = new Backoff(TimeUnit.SECONDS.toNanos(5));
  private CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);

  /** Null unless a connection is being opened. */
  private CompletableFuture<Connection> opening;

  private long dueNs;

  public Reconnector(Executor executor) {
    this.executor = executor;
  }

  public void onOpen() {
    backoff.reset();
  }

  public void onLost(Connection lost, long nowNs) {
    closing = CompletableFuture.runAsync(lost::close, executor);
    dueNs = backoff.onFailure(nowNs);
  }

  /**
   * Returns the new connection once there is one, and otherwise null.
   *
   * @throws CompletionException if an attempt has failed. A later call makes the next attempt.
   */
  public Connection poll(Supplier<Supplier<Connection>> nextAttempt, long nowNs) {
    if (opening == null && closing.isDone() && nowNs - dueNs >= 0) {
      opening = CompletableFuture.supplyAsync(nextAttempt.get(), executor);
    }
    if (opening == null || !opening.isDone()) {
      return null;
    }
    CompletableFuture<Connection> done = opening;
    opening = null;
    if (done.isCompletedExceptionally()) {
      dueNs = backoff.onFailure(nowNs);
    }
    return done.join();
  }

  /** Waits for the background thread, and closes any connection that it has opened. */
  public void close() {
    closing.exceptionally(failure -> null).join();
    if (opening != null) {
      opening.thenAccept(Connection::close).exceptionally(failure -> null).join();
    }
  }
}
