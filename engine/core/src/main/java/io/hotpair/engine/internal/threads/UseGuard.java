package io.hotpair.engine.internal.threads;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets any thread close an object that one thread at a time uses. Without it, a shutdown hook would
 * unmap buffers under the polling thread, which crashes the JVM. Entering costs one volatile write
 * and allocates nothing.
 */
public final class UseGuard {
  private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final AtomicReference<Thread> user = new AtomicReference<>();
  private volatile boolean isShut;
  private int depth;

  /**
   * Begins a call, which may be nested. If this returns true, the caller must call {@link #exit}
   * afterwards.
   */
  public boolean enter() {
    // The write comes before the read of isShut, and the reverse in shut() and awaitIdle(), so at
    // least one of the two threads sees the other.
    if (depth++ == 0) {
      user.set(Thread.currentThread());
    }
    if (isShut) {
      exit();
      return false;
    }
    return true;
  }

  /** Ends a call. */
  public void exit() {
    if (--depth == 0) {
      user.setRelease(null);
    }
  }

  /** Rejects all further calls. Thread-safe. */
  public void shut() {
    isShut = true;
  }

  /** Returns whether {@link #shut} has been called. Thread-safe. */
  public boolean isShut() {
    return isShut;
  }

  /**
   * Returns whether the calling thread is inside a call, and so must not wait for that call to end.
   */
  public boolean isEnteredByCaller() {
    return user.get() == Thread.currentThread();
  }

  /** Waits, after {@link #shut}, until the current call has returned or will never return. */
  public void awaitIdle() {
    for (Thread thread = user.get();
        thread != null && thread != Thread.currentThread() && !CallbackThreads.isExiting(thread);
        thread = user.get()) {
      LockSupport.parkNanos(CHECK_INTERVAL_NS);
    }
  }
}
