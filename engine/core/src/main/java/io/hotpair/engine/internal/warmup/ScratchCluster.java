package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.duty.FailureLatch;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.launch.LaunchProfile;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaResources;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.internal.wiring.ReplicaWiring;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * A watchdog and two replicas that exist only for the warm-up. They are instances of the production
 * classes, because the JIT compiler specializes code for the classes that it has seen. One thread
 * uses the cluster, and any thread may close it.
 */
final class ScratchCluster implements AutoCloseable {
  static final int NODES = 2;

  /** Tells the scratch threads from the real ones in a thread dump. */
  private static final ThreadFactory THREADS =
      task ->
          new Thread(() -> {
            Thread thread = Thread.currentThread();
            thread.setName("warm-up-" + thread.getName());
            task.run();
          });

  private final Settings settings;
  private final Path directory;
  private final List<ScratchNode> replicas = new CopyOnWriteArrayList<>();
  private final Deque<AutoCloseable> unclosed = new ConcurrentLinkedDeque<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private EventLog log;

  ScratchCluster(Settings settings, Path directory) {
    this.settings = settings;
    this.directory = directory;
  }

  void startWatchdog() throws IOException {
    log = EventLog.open(directory.resolve("events.jsonl"), "warm-up");
    unclosed.push(log);
    Settings own =
        settings
            .with(Setting.DIR, directory.resolve("watchdog"))
            .with(Setting.REGISTER_CREATE, true);
    unclosed.push(
        RunningWatchdog.launchScratch(
            WatchdogSettings.read(own), log, new WatchdogErrors(log, this::onFailure)));
  }

  void startNode(ReplicatedService service, Consumer<ReplicatedService> check) {
    int id = replicas.size();
    Settings own =
        settings.with(Setting.NODE_ID, id).with(Setting.DIR, directory.resolve("node-" + id));
    ReplicaPlan plan =
        new ReplicaPlan(
            new ReplicaSettings(own, Host.of(own)),
            new ReplicaPlan.Application(
                () -> service, null, StageObserver.NONE, null, List.of(), List.of()),
            new ReplicaPlan.Threading(null, false, THREADS, null),
            LaunchProfile.SCRATCH,
            log);
    ScratchNode replica = new ScratchNode();
    replica.resources.add(() -> ServiceInstances.discard(service));
    try {
      replica.wiring = new ReplicaWiring(plan, replica.resources, replica.latch, null);
      check.accept(service);
      replica.wiring.node().markAllAsPossibleRepeats();
      replica.wiring.start(
          (primaryId, sequence) -> {
            throw new IllegalStateException("the nodes' states differ at sequence " + sequence);
          },
          () -> {});
      replicas.add(replica);
    } finally {
      unclosed.push(replica);
    }
  }

  private void onFailure(Throwable error) {
    failure.compareAndSet(null, error);
  }

  /** Throws if the watchdog or a node has failed, for example because the service threw. */
  void check() {
    Throwable error = failure.get();
    if (error != null) {
      throw new IllegalStateException("the scratch cluster stopped: " + error, error);
    }
  }

  boolean isRedundant() {
    return withRole(NodeRole.PRIMARY) != null && withRole(NodeRole.HOT) != null;
  }

  /** Returns the primary, or null during a failover. */
  ReplicaWiring primary() {
    ScratchNode primary = withRole(NodeRole.PRIMARY);
    return primary == null ? null : primary.wiring;
  }

  private ScratchNode withRole(NodeRole role) {
    return replicas.stream()
        .filter(node -> !node.latch.hasFailed() && node.wiring.node().sharedRole().role() == role)
        .findAny()
        .orElse(null);
  }

  /** Stops the primary as a crash would, so that the standby takes over and serves alone. */
  void failOver() {
    withRole(NodeRole.PRIMARY).close();
  }

  @Override
  public void close() {
    replicas.forEach(replica -> replica.latch.silence());
    while (!unclosed.isEmpty()) {
      CloseHelper.quietClose(unclosed.poll());
    }
  }

  private final class ScratchNode implements AutoCloseable {
    final ReplicaResources resources = new ReplicaResources();
    final FailureLatch latch = new FailureLatch(ScratchCluster.this::onFailure, warning -> {});
    final CloseOnce closer = new CloseOnce(() -> resources.closeAll(log));
    ReplicaWiring wiring;

    @Override
    public void close() {
      latch.silence();
      closer.close();
    }
  }
}
