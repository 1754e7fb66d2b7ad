package io.hotpair.engine.internal.duty;

import io.hotpair.transport.socket.TimeSlice;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;

/**
 * Waits for the disk in place of the sequencing thread, which wakes it for each fsync (D3). It is
 * its own idle strategy.
 */
final class FsyncAgent implements Agent, IdleStrategy {
  /** Bounds what a power failure loses if nothing wakes this thread. */
  private static final long LONGEST_SLEEP_NS = TimeUnit.SECONDS.toNanos(1);

  private static final long ENDING_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final String name;
  private final Runnable fsync;
  private final FailureLatch failure;
  private volatile Thread thread;
  private volatile boolean isRequested;
  private volatile long sleepNs = LONGEST_SLEEP_NS;

  /** {@code fsync} must do nothing if all is fsynced. */
  FsyncAgent(String name, Runnable fsync, FailureLatch failure) {
    this.name = name;
    this.fsync = fsync;
    this.failure = failure;
  }

  /** Makes another fsync begin, at once or after the current one. Thread-safe. */
  void wake() {
    VarHandle.fullFence(); // if the flag is still set, the thread must see what the caller appended
    if (!isRequested) {
      isRequested = true;
      LockSupport.unpark(thread);
    }
  }

  /** Keeps the sleeps short, so that the thread can be closed promptly. Thread-safe. */
  void expectEnd() {
    sleepNs = ENDING_SLEEP_NS;
    wake();
  }

  @Override
  public void onStart() {
    thread = Thread.currentThread();
    TimeSlice.shorten(); // an fsync sleeps several times, and should not wait for a core after each
  }

  @Override
  public int doWork() {
    isRequested = false;
    if (!failure.hasFailed()) { // an exception to end this thread might not fit into the heap
      fsync.run();
    }
    return 0;
  }

  @Override
  public void idle(int workCount) {
    idle();
  }

  @Override
  public void idle() {
    long endNs = System.nanoTime() + sleepNs;
    for (long leftNs = sleepNs;
        leftNs > 0 && !isRequested && !thread.isInterrupted();
        leftNs = endNs - System.nanoTime()) {
      LockSupport.parkNanos(this, leftNs);
    }
  }

  @Override
  public void reset() {
    // A sleep does not depend on earlier ones.
  }

  /** Without this thread, the node would silently stop committing or fsyncing. */
  @Override
  public void onClose() {
    if (sleepNs != ENDING_SLEEP_NS) {
      failure.fail(
          new IllegalStateException(
              "The thread "
                  + name
                  + " was interrupted, so this replica has stopped. Restart it, and stop a replica only with close()."));
    }
  }

  @Override
  public String roleName() {
    return name;
  }
}
