package io.hotpair.engine.process.server;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;

/**
 * Tracks when a server process must stop. The process stops on SIGTERM or SIGINT, on a failure, or
 * optionally when its parent exits.
 */
public final class Lifetime {
  private final BlockingDeque<Optional<Throwable>> ends = new LinkedBlockingDeque<>();
  private final List<Lifetime> parts = new CopyOnWriteArrayList<>();
  private final ShutdownGuard guard;

  /**
   * Installs the signal handlers.
   *
   * @param isTied whether to stop at the end of standard input, so that the process does not
   *     outlive its parent
   */
  public Lifetime(boolean isTied) {
    this(isTied, EndSignals.GRACE);
  }

  private Lifetime(boolean isTied, Duration grace) {
    guard = ShutdownGuard.ofOnlyServer();
    EndSignals.handle(grace, this::end);
    if (isTied) {
      Thread reader = new Thread(this::readToEnd, "standard-input");
      reader.setDaemon(true);
      reader.start();
    }
  }

  private Lifetime(Lifetime whole) {
    guard = ShutdownGuard.ofComponent();
    whole.parts.add(this);
    whole.ends.stream().findFirst().ifPresent(ends::add);
  }

  /** Creates the lifetime of a node, which may write a large snapshot while it stops. */
  public static Lifetime ofNode(boolean isTied) {
    return new Lifetime(isTied, Duration.ofMinutes(10));
  }

  /**
   * Returns a separate lifetime for one of several servers in this process. The new lifetime can
   * fail without affecting the other servers. It also ends when this lifetime does.
   */
  public Lifetime part() {
    return new Lifetime(this);
  }

  private void readToEnd() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // Treat a read error as the end of the input.
    }
    end();
  }

  private void end() {
    ends.add(Optional.empty());
    parts.forEach(Lifetime::end);
  }

  /** Ends this lifetime with a failure. Thread-safe, and effective even if the heap is full. */
  public void fail(Throwable cause) {
    if (OutOfMemoryExit.isCauseOf(cause)) {
      armGuards();
    }
    while (true) {
      try {
        ends.add(Optional.of(cause));
        break;
      } catch (OutOfMemoryError e) {
        armGuards(); // either memory returns, or a guard ends the process
      }
    }
    for (int i = 0; i < parts.size(); i++) {
      parts.get(i).fail(cause);
    }
  }

  private void armGuards() {
    guard.arm();
    for (int i = 0; i < parts.size(); i++) {
      parts.get(i).armGuards();
    }
  }

  /**
   * Runs the server that this lifetime belongs to. If the server fails for lack of memory and then
   * cannot shut down, the process exits.
   */
  public <T> T guard(Callable<T> server) throws Exception {
    try (OutOfMemoryExit exit = new OutOfMemoryExit()) {
      return guard.run(server, exit::now);
    }
  }

  /**
   * Waits up to {@code ms} milliseconds, and returns whether this lifetime has ended. A later
   * {@link #await} still returns the outcome.
   */
  public boolean endsWithin(long ms) throws InterruptedException {
    Optional<Throwable> end = ends.pollFirst(ms, TimeUnit.MILLISECONDS);
    if (end != null) {
      ends.addFirst(end);
    }
    return end != null;
  }

  /**
   * Waits until this lifetime ends. Returns the failure, or null after a requested shutdown. A
   * caller that recovers from a failure can call this method again to wait for the next outcome.
   *
   * <p>Call this method after startup is complete, because it begins with a garbage collection that
   * clears the startup garbage. Without that collection, eden would eventually fill up and be
   * collected under load.
   */
  public Throwable await() throws InterruptedException {
    System.gc();
    return awaitWithoutCollecting();
  }

  /** Like {@link #await}, for a node, which must not pause once it has started. */
  public Throwable awaitWithoutCollecting() throws InterruptedException {
    return ends.take().orElse(null);
  }
}
