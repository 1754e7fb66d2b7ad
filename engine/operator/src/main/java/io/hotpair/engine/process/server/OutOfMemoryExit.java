package io.hotpair.engine.process.server;

import io.hotpair.engine.internal.host.OutOfMemory;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a process that lacks the memory for an orderly shutdown. For the cluster, that is a crash.
 * The exit allocates nothing, so everything that it needs is created in advance.
 */
public final class OutOfMemoryExit implements AutoCloseable {
  private static final long PRINT_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int PRINT_CHECKS = 5; // few, because each may wait for a full collection
  private static final int FAILURE = 1;

  private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);
  private final byte[] message =
      ("hotpair: out of memory, so this process exits without a clean shutdown. The heap's limit is "
              + (Runtime.getRuntime().maxMemory() >> 20)
              + " MiB: raise -Xmx in HOTPAIR_JAVA_OPTIONS\n")
          .getBytes(StandardCharsets.UTF_8);

  /** A thread of its own, because standard error may be a full pipe. */
  private final Thread printer = new Thread(this::printOnExit, "out-of-memory-message");

  private volatile State state = State.READY;

  private enum State {
    READY,
    EXITING,
    CLOSED
  }

  public OutOfMemoryExit() {
    try {
      Class.forName("java.lang.Shutdown"); // halt() needs it, and its initializer allocates
    } catch (ClassNotFoundException e) {
      // This JVM halts by other means.
    }
    var _ = OutOfMemory.HEAP; // isCauseOf() needs the class, and its initializer allocates
    printer.setDaemon(true);
    printer.start();
  }

  /** Returns whether a lack of memory is the error or one of its causes. */
  public static boolean isCauseOf(Throwable error) {
    return OutOfMemory.in(error) != null;
  }

  /** Prints the cause, and ends the process. Does nothing after {@link #close}. */
  public synchronized void now() {
    if (state == State.CLOSED) {
      return;
    }
    state = State.EXITING;
    LockSupport.unpark(printer);
    for (int i = 0; i < PRINT_CHECKS && printer.isAlive(); i++) {
      Thread.interrupted(); // an interrupt would end every wait at once
      LockSupport.parkNanos(PRINT_CHECK_NS);
    }
    Runtime.getRuntime().halt(FAILURE);
  }

  private void printOnExit() {
    while (state == State.READY) {
      Thread.interrupted(); // an interrupt would make this loop spin
      LockSupport.park();
    }
    if (state == State.CLOSED) {
      return;
    }
    try {
      err.write(message);
    } catch (IOException e) {
      // The exit code still reports the failure.
    }
  }

  @Override
  public synchronized void close() {
    state = State.CLOSED;
    LockSupport.unpark(printer);
  }
}
