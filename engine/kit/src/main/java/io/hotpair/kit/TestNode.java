package io.hotpair.kit;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.internal.snapshot.RestoreChecks;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.TestReplica;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.concurrent.EpochNanoClock;

/**
 * One node of a {@link TestPair}. Like a node in a separate process, it has its own media driver
 * and its own duty thread. Call this class on the test's thread.
 */
final class TestNode implements AutoCloseable {
  private final Settings settings;
  private final Supplier<ReplicatedService> services;
  private final AtomicReference<AssertionError> outsideRead = new AtomicReference<>();
  private final EpochNanoClock clock;
  private TestReplica running;
  private ReplicatedService serving;
  private CompletableFuture<Void> ending = CompletableFuture.completedFuture(null);
  private volatile Throwable failure;
  private volatile String restoreFault;

  TestNode(Settings settings, Supplier<ReplicatedService> services, EpochNanoClock clock) {
    this.clock = clock;
    this.settings = settings;
    this.services = services;
  }

  /** Starts the node with a new instance, which this object discards when the node ends. */
  void start(ReplicatedService service) {
    try {
      launch(service);
    } catch (RuntimeException | Error e) {
      ServiceInstances.discard(service);
      throw e;
    }
    serving = service;
  }

  private void launch(ReplicatedService service) {
    ending.join();
    failure = null;
    running =
        TestReplica.checkingRestores(
            new ReplicaContext()
                .settings(settings)
                .service(service)
                .serviceFactory(services)
                .clock(clock)
                .failureHandler(error -> failure = error),
            services,
            fault -> restoreFault = fault);
    running.watchReads(read ->
        outsideRead.compareAndSet(
            null, new AssertionError("the service " + read + ". Check the length before reading")));
  }

  boolean isRunning() {
    return running != null;
  }

  TestReplica launched() {
    return running;
  }

  /** Returns the node's role, or null if the node is not running, is paused or has failed. */
  ReplicaRole role() {
    boolean isActive = running != null && !running.isPaused() && failure == null;
    return isActive ? running.replica().role() : null;
  }

  /** Returns whether this node has applied every record in the other node's journal. */
  boolean isCaughtUpWith(TestNode other) {
    return isRunning()
        && other.isRunning()
        && running.replica().applied() == other.running.replica().held();
  }

  /** Returns whether this node is a member that has yet to fire a timer that is due at a time. */
  boolean hasTimerDueAt(long timeNs) {
    ReplicaRole role = role();
    return (role == ReplicaRole.PRIMARY || role == ReplicaRole.HOT)
        && running.hasTimerDueAt(timeNs);
  }

  /** Returns the error that stopped the node, or null. */
  Throwable failure() {
    return failure;
  }

  /** Fails the test if the service has ever read outside its input. */
  void requireNoOutsideRead() {
    AssertionError first = outsideRead.get();
    if (first != null) {
      throw new AssertionError(first.getMessage(), first);
    }
  }

  /** Returns how the service has failed to replace its state with a peer's snapshot, if it has. */
  Optional<String> restoreFault() {
    return Optional.ofNullable(restoreFault);
  }

  /** Restores snapshots into a used instance, with the records of this node, which has stopped. */
  Optional<String> checkUsedInstance() {
    try {
      return new RestoreChecks(services, settings.getInt(Setting.SESSION_WINDOW))
          .ofJournal(Path.of(settings.get(Setting.DIR)));
    } catch (JournalException | SnapshotException e) {
      return Optional.empty(); // a test may damage or delete a node's files
    }
  }

  /** Simulates a crash. The node sends nothing from its next duty cycle on. */
  void kill() {
    running.kill();
    end();
  }

  /** Closes the node in the background, because stopping its threads is slow. */
  void end() {
    if (running != null) {
      TestReplica replica = running;
      ReplicatedService service = serving;
      ending =
          runOnNewThread(replica::close)
              .whenComplete((none, error) -> ServiceInstances.discard(service));
      running = null;
    }
  }

  /** Leaves an ended node without data. The old files stay nearby, for a failed test's analysis. */
  void moveDirectoryAside() {
    ending.join();
    Path directory = Path.of(settings.get(Setting.DIR)).toAbsolutePath();
    try {
      Path aside = Files.createTempDirectory(directory.getParent(), "lost-");
      Files.move(directory, aside.resolve(directory.getFileName()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Avoids the common pool, whose size depends on the machine, and which a test may fill. */
  static CompletableFuture<Void> runOnNewThread(Runnable task) {
    return CompletableFuture.runAsync(task, work -> new Thread(work, "hotpair-test-kit").start());
  }

  /** Returns the node's state and its active notices. */
  @Override
  public String toString() {
    String name = "node " + settings.get(Setting.NODE_ID);
    if (failure != null) {
      return name + " has stopped: " + failure.getMessage();
    }
    if (running == null) {
      return name + " is not running";
    }
    String notices = running.notices().stream().map(Notice::text).collect(Collectors.joining("; "));
    return name
        + " is "
        + (running.isPaused() ? "paused" : role())
        + (notices.isEmpty() ? "" : " (" + notices + ")");
  }

  @Override
  public void close() {
    end();
    ending.join();
  }
}
