package io.hotpair.engine.internal.threads;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets any thread safely close an object that is otherwise used by one thread at a time. Without
 * this guard, a shutdown hook could unmap buffers that the polling thread is using, which crashes
 * the JVM. Entering the guard costs one volatile write and allocates nothing.
 */
public final class UseGuard {
  private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final AtomicReference<Thread> user = new AtomicReference<>();
  private volatile boolean isShut;
  private int depth;

  /**
   * Marks the start of a call to the guarded object. Calls may be nested. Returns false if {@link
   * #shut} has been called. If the result is true, the caller must call {@link #exit} afterwards.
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

  /** Marks the end of a call to the guarded object. */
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
   * Returns whether the current thread is between {@link #enter} and {@link #exit}. Such a thread
   * must not wait for the guarded object to close.
   */
  public boolean isEnteredByCaller() {
    return user.get() == Thread.currentThread();
  }

  /**
   * Waits until no other thread is using the guarded object. Call {@link #shut} first. This method
   * does not wait for a thread that is inside {@code System.exit}.
   */
  public void awaitIdle() {
    for (Thread thread = user.get();
        thread != null && thread != Thread.currentThread() && !CallbackThreads.isExiting(thread);
        thread = user.get()) {
      LockSupport.parkNanos(CHECK_INTERVAL_NS);
    }
  }
}
