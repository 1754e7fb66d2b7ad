package io.hotpair.engine.replica;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.duty.FailureLatch;
import io.hotpair.engine.internal.duty.ReplicaThreads;
import io.hotpair.engine.internal.duty.StallMonitor.Job;
import io.hotpair.engine.internal.host.FailureHandlerThread;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.NetworkWarnings;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.internal.launch.ReplicaResources;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.internal.storage.LocalStorage;
import io.hotpair.engine.internal.storage.StoragePlan;
import io.hotpair.engine.internal.storage.StorageRepair;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.internal.warmup.DataPathWarmUp;
import io.hotpair.engine.internal.warmup.LaunchWarmUp;
import io.hotpair.engine.internal.warmup.WarmUpAgent;
import io.hotpair.engine.internal.wiring.ReplicaWiring;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.JournalException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SystemNanoClock;

/**
 * One node of a cluster, embedded in your application. A replica recovers its state from its
 * journal, and gets its role from the watchdog. It then runs your {@link
 * io.hotpair.engine.service.ReplicatedService} until it is closed.
 *
 * <p>Create a replica with {@link #launch}. All methods except {@link #doWork} are thread-safe.
 */
public final class Replica implements AutoCloseable {
  private final ReplicaResources resources = new ReplicaResources();
  private final EmbeddedClients clients = new EmbeddedClients();
  private final CloseOnce closer;

  /** The directory of the warm-up's temporary files. */
  private static final String STAGE = "rehearsal";

  private final ReplicaContext context;
  private final ReplicaSettings settings;
  private final EventLog log;
  private final FailureHandlerThread failureHandler;
  private final FailureLatch failure;
  private final ReplicaWiring wiring;
  private final Node node;
  private volatile ReplicaThreads threads;

  /** Whether the application has opened an in-process ingress, which is then warmed up, too. */
  private volatile boolean hasIngress;

  /** Recovers the node from its journal, starting from a snapshot if there is a suitable one. */
  private Replica(ReplicaContext context) {
    this.context = context;
    settings = context.plan.settings();
    log = context.isOwnEventLog ? resources.add(context.eventLog) : context.eventLog;
    CheckedServiceFactory factory = context.plan.application().factory();
    if (factory != null) {
      resources.add(factory::discardServing); // runs after all of the replica's threads have ended
    }
    failureHandler = new FailureHandlerThread(context.failureHandler, new IsolatedFaults(log));
    failure = new FailureLatch(this::onFailure, new NetworkWarnings(log)::add);
    closer = new CloseOnce(this::release, failure::fail);
    RoleAgent roles = context.roleListener == null ? null : newRoleAgent();
    try {
      wiring =
          new ReplicaWiring(context.plan, resources, failure, roles == null ? null : roles::onView);
      node = wiring.node();
      node.restoreWith(context.restorer == null ? wiring.restorer() : context.restorer);
      context.onServiceStarted.accept(context.plan.application().service());
      Agent warmUp = newWarmUp();
      threads = startAfterFirstWarmUp();
      wiring.stalls().watch(Job.NOTICE_LISTENER, context.noticePulse);
      if (roles != null) {
        wiring.stalls().watch(Job.ROLE_LISTENER, roles.pulse);
        threads.startEssential(roles, ReplicaThreads.BACKGROUND_IDLE_NS);
      }
      threads.startEssential(warmUp, ReplicaThreads.UPKEEP_IDLE_NS);
      wiring.showToTools();
    } catch (OutOfMemoryError e) {
      CloseHelper.quietClose(this);
      throw settings.outOfMemory(e);
    } catch (RuntimeException | Error e) {
      CloseHelper.quietClose(this);
      throw e;
    }
  }

  /**
   * Validates the context and starts a replica. This method returns once the journal is recovered
   * and the network is open. The watchdog assigns the replica's role later.
   *
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.journal.JournalException if the journal cannot be opened.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static Replica launch(ReplicaContext context) {
    return Interrupts.deferredDuring(() -> new Replica(context.conclude()));
  }

  /**
   * Creates an ingress through which this process submits operations directly to the replica. Each
   * ingress is a separate session. Close it when you no longer need it.
   *
   * @param answers receives the results on the apply thread, which also runs the service. It must
   *     not block.
   * @return the ingress, which is not thread-safe.
   */
  public InProcessIngress ingress(InProcessAnswers answers) {
    Objects.requireNonNull(answers, "answers");
    hasIngress = true;
    return wiring.ingress(answers);
  }

  /**
   * Creates an in-process ingress whose session has a durable name. This method does not open the
   * name, and does not fence the session that currently holds it. To open the name, call {@link
   * NamedIngress#tryOpen} while this node is the primary.
   *
   * @param name the session name, which also specifies the cached answers to redeliver.
   * @param answers receives the results on the apply thread. It must not block.
   * @return the ingress, which is not thread-safe.
   */
  public NamedIngress ingress(SessionName name, InProcessAnswers answers) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(answers, "answers");
    hasIngress = true;
    return wiring.ingress(name, answers);
  }

  /**
   * Starts a client of this replica's cluster, with an anonymous session and default options. See
   * {@link #client(AsyncClientContext)}.
   */
  public AsyncClient client() {
    return client(new AsyncClientContext());
  }

  /**
   * Starts a client of this replica's cluster. The client sends to all nodes, so it works in every
   * role and across role changes. For the lowest latency on the primary, use {@link #ingress}
   * instead.
   *
   * @param options the client's options. This method replaces their settings with the replica's
   *     settings.
   * @return a new client. Closing the replica also closes the client.
   * @throws IllegalStateException if the replica is closed.
   */
  public AsyncClient client(AsyncClientContext options) {
    return clients.open(options, settings, wiring.driver().directory());
  }

  /**
   * Runs one duty cycle of a replica that was configured with {@link
   * ReplicaContext#drivenByCaller}. Always call this method from the same thread.
   *
   * @return the amount of work done, or 0 if the caller may idle.
   * @throws IllegalStateException if the replica runs its own duty threads.
   */
  public int doWork() {
    return threads.doWork();
  }

  /**
   * Returns this node's current role, which can change at any time. The role is {@link
   * ReplicaRole#RECOVERING} once the replica has failed or is closed.
   */
  public ReplicaRole role() {
    return isRunning() ? node.sharedRole().role().told() : ReplicaRole.RECOVERING;
  }

  /**
   * Returns this replica's current status, including its role, view, journal positions and notices.
   * This method does not wait for the replica's threads, and also works after a failure or {@link
   * #close}.
   */
  public ReplicaStatus status() {
    return new ReplicaStatus(
        settings.nodeId,
        node,
        this::held,
        log.notices().current(),
        wiring.stalls().notices(),
        failure.cause());
  }

  /**
   * Returns whether the replica is running. The result is false as soon as the replica fails or
   * {@link #close} is called.
   */
  public boolean isRunning() {
    return !node.sharedRole().isStopped();
  }

  /**
   * Returns the append position, which is the sequence number of the last record in this node's
   * journal. Returns 0 if the journal is empty.
   */
  public long held() {
    return wiring.journal().lastSequence();
  }

  /**
   * Returns the sequence number of the last record that this node has applied, or 0 if there is
   * none.
   */
  public long applied() {
    return node.applied();
  }

  /**
   * Returns the incarnation, a number that identifies this run of the node. The watchdog assigns it
   * when it registers the node. Until then, the result is 0.
   */
  public long incarnation() {
    return node.sharedRole().incarnation();
  }

  /** Returns the media driver's directory, which also contains this replica's counters. */
  public String driverDirectory() {
    return wiring.driver().directory();
  }

  /**
   * Stops the replica, fsyncs its journal and releases its resources. Accepted in-process
   * operations get up to one second to complete, and every such operation gets its callback.
   *
   * <p>Any thread may call this method, more than once and concurrently. The call waits until the
   * replica is closed, even if the caller is interrupted. A call from a listener or from the
   * service returns at once, and the replica closes after that callback has returned.
   *
   * @throws JournalException if the final fsync failed. Only the first call throws. If the first
   *     call came from a callback, the failure handler receives the exception instead.
   */
  @Override
  public void close() {
    stopServing();
    if (threads != null && threads.isInCallerTurn()) {
      closer.closeWithin(0);
    } else {
      closer.close();
    }
  }

  private void release() {
    clients.close();
    if (threads != null) {
      threads.drain();
    }
    JournalException unsynced = resources.closeAll(log);
    // If the disk had failed before, the failure handler has already received the real cause.
    if (unsynced != null && !failure.hasJournalFailed()) {
      throw unsynced;
    }
  }

  private void stopServing() {
    if (node != null) { // null if the launch fails early
      node.sharedRole().stop();
    }
  }

  /** Simulates a killed process. The replica sends nothing more, and takes no final snapshot. */
  void simulateCrash() {
    failure.silence();
    stopServing();
  }

  boolean hasTimerDueAt(long timeNs) {
    return node.replicated().timers().hasDue(timeNs);
  }

  void watchReads(Consumer<String> listener) {
    node.replicated().watchReads(listener);
  }

  private void onFailure(Throwable error) {
    stopServing();
    Throwable reported = error;
    try {
      // With a full heap, each allocation would first wait for full collections.
      if (!(OutOfMemory.unwrap(error) instanceof OutOfMemoryError)) {
        reported =
            new StorageRepair(
                    StoragePlan.of(context.plan),
                    new LocalStorage(context.plan, () -> wiring.driver()))
                .onFailure(error);
      }
    } finally {
      failureHandler.accept(reported);
    }
  }

  private void onDivergence(int primaryId, long sequence) {
    DivergenceException divergence = new DivergenceException(settings.nodeId, primaryId, sequence);
    failure.fail(divergence, sequence);
    throw divergence;
  }

  private ReplicaThreads startAfterFirstWarmUp() {
    // A replay runs the same code as the priming, and the cluster may lack a standby meanwhile.
    if (wiring.hasRecordsToReplay()
        || settings.warmUp == WarmUpMode.OFF
        || settings.warmUp == WarmUpMode.FAILOVER) {
      return wiring.start(this::onDivergence, () -> {});
    }
    try (LaunchWarmUp first =
        LaunchWarmUp.start(
            settings.directory.resolve(STAGE), settings.pipeline.durability(), log)) {
      return wiring.start(this::onDivergence, first::await);
    }
  }

  private Agent newWarmUp() {
    Path stage = settings.directory.resolve(STAGE);
    // This closes after the node's threads, so waiting for it does not delay a failover.
    DataPathWarmUp dataPath =
        resources.add(
            new DataPathWarmUp(
                context.plan, wiring, stage, context.warmUpGenerator, () -> hasIngress));
    return new WarmUpAgent(
        stage,
        wiring.epochClock(),
        new WarmUpAgent.RealNode(
            node.sharedRole(),
            node.host(),
            wiring.journal()::lastSequence,
            settings.pipeline.durability()),
        log,
        settings.warmUp,
        dataPath::run);
  }

  private RoleAgent newRoleAgent() {
    LongSupplier heldByPrimary = () -> node.sharedRole().heldByPrimary();
    return new RoleAgent(
        context.roleListener, this::applied, heldByPrimary, failure, log, SystemNanoClock.INSTANCE);
  }
}
