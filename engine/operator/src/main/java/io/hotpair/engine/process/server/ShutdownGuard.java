package io.hotpair.engine.process.server;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Ends the process if a server has run out of memory and then cannot shut down. */
final class ShutdownGuard {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int CHECKS = 20;

  private final long timeoutNs;
  private final BooleanSupplier mayExit;
  private volatile boolean isArmed;

  ShutdownGuard(Duration timeout, BooleanSupplier mayExit) {
    timeoutNs = timeout.toNanos();
    this.mayExit = mayExit;
  }

  static ShutdownGuard ofOnlyServer() {
    return new ShutdownGuard(TIMEOUT, () -> true);
  }

  /**
   * One oversized allocation fails a component on both hosts. That must not end the other
   * components, so the process exits only if they lack memory too.
   */
  static ShutdownGuard ofComponent() {
    return new ShutdownGuard(TIMEOUT, new HeapTest());
  }

  /** Tests whether the heap is exhausted. Its use would not show that, because garbage counts. */
  private static final class HeapTest implements BooleanSupplier {
    private static final int BYTES = 1 << 20;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the allocation
    private volatile byte @Nullable [] sample;

    @Override
    public boolean getAsBoolean() {
      try {
        sample = new byte[BYTES];
        sample = null;
        return false;
      } catch (OutOfMemoryError e) {
        return true;
      }
    }
  }

  /** Notes that memory has run out. Any thread may call this, and it allocates nothing. */
  void arm() {
    isArmed = true;
  }

  /**
   * Runs a server. Calls the exit if memory has run out, and the server then throws an {@link
   * Error} or does not return in time.
   */
  <T> T run(Callable<T> server, Runnable exit) throws Exception {
    Thread timer = new Thread(() -> awaitTimeout(exit), "out-of-memory-timer");
    timer.setDaemon(true);
    timer.start();
    try {
      return server.call();
    } catch (Error e) {
      if (isArmed && mayExit.getAsBoolean()) {
        exit.run();
      }
      throw e;
    } finally {
      timer.interrupt();
    }
  }

  private void awaitTimeout(Runnable exit) {
    long deadlineNs = System.nanoTime() + timeoutNs;
    while (!Thread.currentThread().isInterrupted()) {
      long nowNs = System.nanoTime();
      if (!isArmed) {
        deadlineNs = nowNs + timeoutNs;
      } else if (nowNs - deadlineNs >= 0 && mayExit.getAsBoolean()) {
        exit.run();
      }
      LockSupport.parkNanos(timeoutNs / CHECKS);
    }
  }
}
