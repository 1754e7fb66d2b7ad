package io.hotpair.kit;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.TestReplica;
import io.hotpair.engine.service.ReplicatedService;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One of the two nodes, on what would be its own in a process of its own: a media driver, and a
 * thread that does all its duties. The test's thread.
 */
final class TestNode implements AutoCloseable {
  private final Settings settings;
  private final Supplier<ReplicatedService> services;
  private TestReplica running;
  private CompletableFuture<Void> ending = CompletableFuture.completedFuture(null);
  private volatile Throwable failure;

  TestNode(Settings settings, Supplier<ReplicatedService> services) {
    this.settings = settings;
    this.services = services;
  }

  void start(ReplicatedService service) {
    awaitEnd();
    failure = null;
    running =
        new TestReplica(
            new ReplicaContext()
                .settings(settings)
                .service(service)
                .serviceFactory(services)
                .failureHandler(error -> failure = error));
  }

  boolean isRunning() {
    return running != null;
  }

  TestReplica launched() {
    return running;
  }

  /** Null for one that does not run, stands still, or has stopped by itself. */
  ReplicaRole role() {
    boolean isActive = running != null && !running.isPaused() && failure == null;
    return isActive ? running.replica().role() : null;
  }

  /** Whether this one has applied all that the other one has in its journal. */
  boolean isLevelWith(TestNode other) {
    return isRunning()
        && other.isRunning()
        && running.replica().applied() == other.running.replica().held();
  }

  /** Why it stopped by itself; null if it did not. */
  Throwable failure() {
    return failure;
  }

  /** From the next turn of its thread on nobody hears anything of it. */
  void kill() {
    running.kill();
    end();
  }

  /** Ends it on another thread, as its own take their time. */
  void end() {
    if (running != null) {
      ending = CompletableFuture.runAsync(running::close);
      running = null;
    }
  }

  private void awaitEnd() {
    ending.join();
  }

  /** What it is, and what is wrong with it. */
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
    awaitEnd();
  }
}
