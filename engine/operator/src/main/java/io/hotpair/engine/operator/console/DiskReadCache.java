package io.hotpair.engine.operator.console;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Caches a value that is read from disk. If the cached value is stale, a request returns it anyway
 * and starts a refresh on a background thread. A stalled disk therefore never blocks the caller.
 * Thread-safe.
 */
final class DiskReadCache<T> {
  private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(5);

  private final Supplier<T> question;
  private Optional<T> latest = Optional.empty();
  private boolean isAsking;
  private long nextNs = System.nanoTime();

  DiskReadCache(Supplier<T> question) {
    this.question = question;
  }

  /**
   * Returns the cached value, and starts a refresh if one is due. The result is empty before the
   * first read completes, and after a failed read.
   */
  synchronized Optional<T> get() {
    if (!isAsking && System.nanoTime() - nextNs >= 0) {
      Thread.ofPlatform().name("console-disk").daemon().start(this::ask);
      isAsking = true; // only now, because a thread may fail to start
    }
    return latest;
  }

  private void ask() {
    Optional<T> answer = Optional.empty();
    try {
      answer = Optional.of(question.get());
    } catch (RuntimeException e) {
      // Files may be created or deleted during the read. The next refresh tries again.
    } finally {
      keep(answer);
    }
  }

  private synchronized void keep(Optional<T> answer) {
    latest = answer;
    isAsking = false;
    nextNs = System.nanoTime() + FRESH_NS;
  }
}
