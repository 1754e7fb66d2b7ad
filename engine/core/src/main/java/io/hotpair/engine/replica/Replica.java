package io.hotpair.engine.replica;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.FailureHandlerThread;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.NetworkWarnings;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.OtherHistoryException;
import io.hotpair.engine.internal.session.LinkSession;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.SetAside;
import io.hotpair.transport.MediaDriverLauncher;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.NullMarked;

/**
 * A replica of the embedding engine: one of the two hot nodes. Launched with a {@link
 * ReplicaContext}, it recovers its journal, finds its place with the help of the watchdog, and
 * carries the engine's {@link io.hotpair.engine.service.ReplicatedService} until it is closed.
 *
 * <p>Any thread may call its methods.
 */
public final class Replica implements AutoCloseable {
  private final ReplicaResources resources = new ReplicaResources();
  private final EmbeddedClients clients = new EmbeddedClients();
  private final CloseOnce closer;
  private final ReplicaContext context;
  private final ReplicaSettings settings;
  private final EventLog log;
  private final FailureLatch failure;
  private final StorageRepair repair;
  private final ChronicleJournal journal;
  private final MediaDriverLauncher driver;
  private final Node node;
  private volatile ReplicaThreads threads;

  /** Recovers the node from its journal, and a snapshot that the journal continues. */
  private Replica(ReplicaContext context) {
    this.context = context;
    settings = context.checked;
    log = context.isOwnEventLog ? resources.add(context.eventLog) : context.eventLog;
    StorageHealth storage = new StorageHealth(log);
    repair = new StorageRepair(context);
    failure = new FailureLatch(this::onFailure, new NetworkWarnings(log)::add);
    closer = new CloseOnce(this::release, failure::fail);
    RoleAgent roles = context.roleListener == null ? null : newRoleAgent();
    try {
      NodeStorage files = repair.open(() -> new NodeStorage(context, storage, resources));
      journal = files.journal;
      log.event(
          "recovered", "lastEpoch", journal.epochs().lastEpoch(), "held", journal.lastSequence());
      ReplicaWiring wiring = new ReplicaWiring(context, resources, files, failure, roles);
      driver = wiring.driver();
      node = wiring.node();
      wiring.start(storage, repair, created -> threads = created);
    } catch (OutOfMemoryError e) {
      CloseHelper.quietClose(this);
      throw settings.outOfMemory(e);
    } catch (RuntimeException | Error e) {
      CloseHelper.quietClose(this);
      throw e;
    }
  }

  /**
   * Starts a replica. It returns once the journal is recovered and the network is open; the
   * replica's place comes later, from the watchdog.
   *
   * @param context what to run; concluded here.
   * @return the running replica.
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.journal.JournalException if the journal cannot be opened.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static Replica launch(ReplicaContext context) {
    return new Replica(context.conclude());
  }

  /**
   * A way in for the engine that embeds this replica; a session of its own, to be closed when it is
   * no longer used.
   *
   * @param answers called by the thread that applies, as the service is; must not block.
   * @return the ingress, for one thread.
   */
  public InProcessIngress ingress(InProcessAnswers answers) {
    Objects.requireNonNull(answers, "answers");
    return node.inProcessIngress(newSessionId(), new GuardedAnswers(answers, log), driver::wake);
  }

  /**
   * Creates an in-process ingress whose session has a durable name. Nothing is opened, and nobody
   * is fenced, until {@link NamedIngress#tryOpen} is called while this node is the primary.
   *
   * @param name the name, and which cached answers to deliver.
   * @param answers called by the apply thread; must not block.
   * @return the ingress, for one thread.
   */
  public NamedIngress ingress(SessionName name, InProcessAnswers answers) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(answers, "answers");
    return node.namedIngress(newSessionId(), name, new GuardedAnswers(answers, log), driver::wake);
  }

  private static long newSessionId() {
    return ThreadLocalRandom.current().nextLong(LinkSession.END_OF_IDS, 0);
  }

  /**
   * Starts a client of this replica's cluster, with an anonymous session.
   *
   * @return the client, as from {@link #client(AsyncClientContext)}.
   */
  @NullMarked
  public AsyncClient client() {
    return client(new AsyncClientContext());
  }

  /**
   * Starts a client of this replica's cluster. It works in every role and across role changes,
   * because it sends to all nodes. For the lowest latency on the primary, use {@link #ingress}.
   *
   * @param options the client's options. This method replaces their settings with the replica's.
   * @return a new client, which is closed with the replica at the latest.
   * @throws IllegalStateException if the replica is closed.
   */
  @NullMarked
  public AsyncClient client(AsyncClientContext options) {
    return clients.open(options, settings, driver.directory());
  }

  /**
   * Does one round of all duties, where {@link ReplicaContext#drivenByCaller} was said. One thread.
   *
   * @return how much was done; 0 if the caller may idle.
   * @throws IllegalStateException if the replica has threads of its own.
   */
  public int doWork() {
    return threads.doWork();
  }

  /**
   * This node's role. It may have changed by the time it is read.
   *
   * @return role; {@link ReplicaRole#RECOVERING} once the replica has failed or is closed.
   */
  public ReplicaRole role() {
    return isRunning() ? node.sharedRole().role().told() : ReplicaRole.RECOVERING;
  }

  /**
   * Takes a snapshot of this replica's state. It waits for none of the replica's threads, and also
   * works after a failure or {@link #close}.
   *
   * @return role, view, redundancy, positions, warmth, notices and failure.
   */
  @NullMarked
  public ReplicaStatus status() {
    return new ReplicaStatus(
        settings.nodeId, node, this::held, log.notices().current(), failure.cause());
  }

  /**
   * Whether the replica has neither failed nor been closed.
   *
   * @return false from the failure, or from the call of {@link #close}, onwards.
   */
  public boolean isRunning() {
    return !node.sharedRole().isStopped();
  }

  /**
   * Sequence of the last record in this node's journal.
   *
   * @return 0 if there is none.
   */
  public long held() {
    return journal.lastSequence();
  }

  /**
   * Sequence of the last record that was applied on this node.
   *
   * @return 0 if there is none.
   */
  public long applied() {
    return node.applied();
  }

  /**
   * The number of this process's start, which the watchdog gives it.
   *
   * @return incarnation; 0 until the watchdog has let it in.
   */
  public long incarnation() {
    return node.sharedRole().incarnation();
  }

  /**
   * Directory of the media driver, in which the counters are.
   *
   * @return the directory's name.
   */
  public String driverDirectory() {
    return driver.directory();
  }

  /**
   * Stops the replica, fsyncs its journal and releases its resources. Accepted in-process
   * operations get up to one second to complete, and each one gets its callback.
   *
   * <p>Any thread may call this method, more than once and concurrently. It waits until the replica
   * is closed, even if the caller is interrupted. Only a call from a listener or from the service
   * returns at once; the replica then closes after that callback has returned.
   *
   * @throws JournalException from the first call, if the final fsync failed. If that call did not
   *     wait, the failure handler receives the exception.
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

  /** Has it say nothing more to anybody, nor leave a last snapshot, as a process that is killed. */
  void fallSilent() {
    failure.silence();
    stopServing();
  }

  private void onFailure(Throwable error) {
    stopServing();
    try {
      setAsideOtherHistory(error);
    } catch (RuntimeException e) {
      error.addSuppressed(e);
    }
    new FailureHandlerThread(context.failureHandler, new IsolatedFaults(log))
        .accept(repair.onFailure(error));
  }

  /**
   * A node that followed another history than its primary's begins anew when it is launched next,
   * and keeps what it had: it may be all that is left of what clients were answered.
   */
  private void setAsideOtherHistory(Throwable error) {
    if (error instanceof OtherHistoryException other) {
      Path kept = SetAside.order(settings.directory, List.of(SnapshotStore.DIRECTORY_NAME));
      log.event(
          "historyGivenUp",
          "sharedTo",
          other.sharedTo(),
          "appliedTo",
          other.appliedTo(),
          "keptIn",
          kept.toString());
      log.notices()
          .raise(
              NoticeCode.HISTORY_DISCARDED,
              "historyGivenUp",
              "Operations may be LOST: this node had records that the primary does not have. It"
                  + " re-initializes itself from the primary, and keeps its old files in "
                  + kept
                  + ". To list the lost operations, run 'hotpair journal diff' on that directory"
                  + " and the primary's journal.");
    }
  }

  private RoleAgent newRoleAgent() {
    LongSupplier heldByPrimary = () -> node.sharedRole().heldByPrimary();
    return new RoleAgent(
        context.roleListener, this::applied, heldByPrimary, failure, log, SystemNanoClock.INSTANCE);
  }
}
