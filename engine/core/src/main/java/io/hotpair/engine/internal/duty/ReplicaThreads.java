package io.hotpair.engine.internal.duty;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.duty.StallMonitor.Job;
import io.hotpair.engine.internal.host.AgentWrapper;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.PinnedAgent;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.liveness.LivenessClient;
import io.hotpair.engine.internal.liveness.LivenessListener;
import io.hotpair.engine.internal.threads.Activity;
import io.hotpair.engine.internal.threads.AgentThread;
import io.hotpair.engine.internal.threads.Pulse;
import io.hotpair.engine.internal.threads.UseGuard;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Assigns a replica's agents to threads. Closing this object stops the threads in the reverse order
 * of their start.
 */
public final class ReplicaThreads implements AutoCloseable {
  public static final long UPKEEP_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);
  public static final long BACKGROUND_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * The idle time of the task that pre-touches the journal's pages. It is short enough for the task
   * to stay ahead of any append rate.
   */
  private static final long PAGES_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(10);

  private final ReplicaPlan plan;
  private final ReplicaSettings settings;
  private final HostProcess process;
  private final MediaDriverLauncher driver;
  private final FailureLatch failure;
  private final IsolatedFaults faults;
  private final Duties duties;
  private final Activity activity;
  private final Deque<AgentThread> runners = new ArrayDeque<>();

  /** Keeps another thread from closing the replica during {@link #doWork}. */
  private final UseGuard callerTurns = new UseGuard();

  /**
   * Removes this replica's agents from a shared thread. Null if the replica uses no shared thread.
   */
  private AutoCloseable shared;

  private List<FsyncAgent> fsyncs = List.of();

  /** Null unless the application drives the duty cycle. */
  private AgentInvoker invoker;

  public ReplicaThreads(
      ReplicaPlan plan,
      MediaDriverLauncher driver,
      FailureLatch failure,
      Node node,
      Activity activity) {
    this.activity = activity;
    duties = new Duties(node, failure);
    faults = new IsolatedFaults(plan.log());
    this.driver = driver;
    this.plan = plan;
    this.failure = failure;
    settings = plan.settings();
    process = plan.threading().process();
  }

  /**
   * Starts the sequencing and apply duty cycles, either on one thread or on one thread each, and
   * the monitor that watches them.
   */
  public void startDuties(Agent sequencingAgent, ApplyAgent applyAgent, StallMonitor stalls) {
    startIsolated(stalls, StallMonitor.IDLE_NS);
    Pulse applyPulse = new Pulse();
    Pulse sequencingPulse = settings.host.threads().isShared() ? applyPulse : new Pulse();
    Agent sequencing = duties.watch(sequencingAgent, sequencingPulse);
    Agent applying = duties.watch(applyAgent, applyPulse);
    Agent both = new CompositeAgent(sequencing, applying);
    stalls.watch(Job.APPLYING, applyPulse, applyAgent::position, applyAgent::place);
    if (!settings.host.threads().isShared()) {
      stalls.watch(Job.SEQUENCING, sequencingPulse);
      startDuty(new Waking(applying, driver), settings.applyCore, IdleMode::newStrategy);
      startDuty(attributed(sequencing), settings.sequencingCore, this::awaitingDatagrams);
    } else if (plan.threading().isDriven()) {
      duties.expectEnd(); // the application may interrupt its own thread
      invoker = new AgentInvoker(failure::onError, null, both);
      invoker.start();
    } else if (process != null) {
      shared = process.start(both, failure::onError);
    } else {
      startDuty(both, settings.sequencingCore, this::awaitingDatagrams);
    }
  }

  private Agent attributed(Agent agent) {
    return process == null ? agent : HostProcess.attribute(agent, failure::onError);
  }

  private IdleStrategy awaitingDatagrams(IdleMode mode) {
    return mode.newStrategy(driver);
  }

  private void startDuty(Agent agent, int core, Function<IdleMode, IdleStrategy> usual) {
    IdleStrategy given =
        plan.threading().idleStrategy() == null ? null : plan.threading().idleStrategy().get();
    IdleStrategy idle =
        given == null
            ? usual.apply(settings.host.threads().idle())
            : new GuardedIdleStrategy(given, faults);
    start(idle, new PinnedAgent(agent, core));
  }

  public int doWork() {
    if (invoker == null) {
      throw new IllegalStateException("this replica runs its own threads");
    }
    if (!callerTurns.enter()) {
      return 0;
    }
    try {
      int work = invoker.invoke();
      if (!invoker.isRunning()) {
        invoker.close(); // after an interrupt, Agrona stops the agent without closing it
      }
      return work;
    } finally {
      callerTurns.exit();
    }
  }

  /**
   * Returns whether the caller is inside {@link #doWork}, and so must not wait for the replica to
   * close.
   */
  public boolean isInCallerTurn() {
    return callerTurns.isEnteredByCaller();
  }

  /**
   * Waits briefly for the accepted in-process operations to complete. Does nothing if the
   * application drives the duty cycle.
   */
  public void drain() {
    if (!plan.threading().isDriven()) {
      duties.drain();
    }
  }

  /** Starts a background task; see {@link IsolatedFaults#isolated}. */
  public void startIsolated(Agent agent, long idleNs) {
    start(new SleepingIdleStrategy(idleNs), faults.isolated(agent));
  }

  /** Like {@link #startIsolatedOnActivity}, for a task that is repeated until the replica fails. */
  public void repeatIsolatedOnActivity(String name, IntSupplier work, long idleNs) {
    startIsolatedOnActivity(new Repeated(name, work, failure), idleNs);
  }

  /** Starts a background task; see {@link IsolatedFaults#essential}. */
  public void startEssential(Agent agent, long idleNs) {
    start(new SleepingIdleStrategy(idleNs), faults.essential(agent));
  }

  /** Like {@link #startEssential}, for a task that is repeated until the replica fails. */
  public void repeat(String name, IntSupplier work, long idleNs) {
    startEssential(new Repeated(name, work, failure), idleNs);
  }

  /** Like {@link #startIsolated}, but the thread blocks while the node has no {@link Activity}. */
  public void startIsolatedOnActivity(Agent agent, long idleNs) {
    start(activity.idleStrategy(idleNs), faults.isolated(agent));
  }

  /** Like {@link #repeat}, but the thread blocks while the node has no {@link Activity}. */
  public void repeatOnActivity(String name, IntSupplier work) {
    start(
        activity.idleStrategy(BACKGROUND_IDLE_NS),
        faults.essential(new Repeated(name, work, failure)));
  }

  /**
   * Starts the liveness connections, which let the watchdogs detect at once that this process has
   * exited.
   */
  public void startLivenessConnections(ClusterId cluster, SharedRole sharedRole) {
    var self = new LivenessClient.Identity(cluster::get, settings.nodeId, sharedRole::incarnation);
    Site site = settings.sites.of(settings.nodeId);
    int turn = 0;
    for (InetSocketAddress watchdog : settings.host.lifelines()) {
      // The other site's watchdog is not needed, and may be down for long.
      boolean isNeeded =
          site == null || site.has(ProcessIds.watchdog(turn++)) || !site.hasWatchdog();
      String notice = "lifeline." + watchdog.getHostString() + ":" + watchdog.getPort();
      LivenessListener logged = isNeeded ? new LoggedLiveness(plan.log(), notice) : why -> {};
      Agent lifeline =
          new LivenessClient(watchdog, self, logged, SystemNanoClock.INSTANCE, driver.keys());
      startIsolated(lifeline, UPKEEP_IDLE_NS);
    }
  }

  /** Starts the task that pre-touches the journal's pages. */
  public void startPageToucher(ChronicleJournal journal) {
    startIsolatedOnActivity(journal.pageToucher(), PAGES_IDLE_NS);
  }

  /**
   * Call this before {@link #startDuties}, so that commits go on until the duty threads end. Any
   * failure stops the replica, because Linux reports a lost write only once.
   */
  public void startFsyncs(FsyncAgents agents) {
    fsyncs = agents.all();
    fsyncs.forEach(agent -> start(agent, agent));
  }

  private void start(IdleStrategy idle, Agent agent) {
    runners.push(new AgentThread(agent, idle, failure::onError, plan.threading().factory()));
  }

  @Override
  public void close() {
    duties.expectEnd();
    callerTurns.shut();
    callerTurns.awaitIdle();
    activity.end();
    fsyncs.forEach(FsyncAgent::expectEnd);
    while (!runners.isEmpty()) {
      CloseHelper.quietClose(runners.pop());
    }
    CloseHelper.quietCloseAll(shared, invoker);
    shared = null;
  }

  /** Wakes the thread that runs the driver, so that it sends what this agent has published. */
  private record Waking(Agent agent, MediaDriverLauncher driver) implements AgentWrapper {
    @Override
    public int doWork() throws Exception {
      int work = agent.doWork();
      if (work > 0) {
        driver.wake();
      }
      return work;
    }
  }

  private record Repeated(String roleName, IntSupplier work, FailureLatch failure)
      implements Agent {
    @Override
    public int doWork() {
      failure.check();
      return work.getAsInt();
    }
  }

  private record LoggedLiveness(EventLog log, String notice) implements LivenessListener {
    @Override
    public void onMissing(String why) {
      log.event("noLifeline", "why", why);
      // Delay the notice, because the connection is also down during a normal restart of the
      // watchdog.
      log.notices()
          .raise(
              NoticeCode.LIVENESS_CONNECTION_DOWN,
              notice,
              "This node has no liveness connection to the watchdog: "
                  + why
                  + ". If this process crashes, the watchdog detects that only by"
                  + " timeout, so failover is slower.",
              Notices.SETTLING_NS);
    }

    @Override
    public void onHeld() {
      log.event("lifelineHeld");
      log.notices().clear(notice);
    }
  }
}
