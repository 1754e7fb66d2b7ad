package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.SuccessorPreference;
import io.hotpair.engine.internal.status.DiskProbe;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.Topology;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * A running watchdog: hears the nodes' heartbeats, keeps the register and tells views. It has one
 * thread for that, or shares one with others, and one that writes its notes to the disk.
 */
public final class RunningWatchdog implements AutoCloseable {
  private static final String REGISTER = "register";
  private static final long BACKGROUND_NS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long LONGEST_REHEARSAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final WatchdogAgent agent;
  private final MediaDriverLauncher driver;
  private final AutoCloseable[] parts;

  /** The parts are closed with it, in this order; null where there is none. */
  RunningWatchdog(WatchdogAgent agent, MediaDriverLauncher driver, AutoCloseable... parts) {
    this.agent = agent;
    this.driver = driver;
    this.parts = parts;
  }

  /**
   * Opens the register (or creates it, if that is asked for), the driver and the channels, and
   * starts.
   *
   * @throws IllegalArgumentException naming the wrong setting.
   * @throws io.hotpair.engine.internal.protocol.watchdog.RegisterException naming the register's
   *     file.
   * @throws io.hotpair.transport.TransportException naming the channel or driver.
   */
  public static RunningWatchdog launch(Context context) {
    context.conclude();
    FileRegister register = openRegister(context);
    MediaDriverLauncher ownDriver = null;
    AutoCloseable warnings = null;
    try {
      rehearse(context);
      if (context.process == null) {
        ownDriver = context.host.driver().forWatchdog(context.errorHandler);
      } else {
        warnings = context.process.listen(context.errorHandler);
      }
      MediaDriverLauncher driver = ownDriver == null ? context.process.driver() : ownDriver;
      Callable<WatchdogAgent> opening = () -> new WatchdogAgent(context, driver, register);
      WatchdogAgent agent =
          context.process == null ? HostProcess.inPlace(opening) : context.process.call(opening);
      tellStart(context, register);
      AutoCloseable turns =
          context.process == null
              ? run(agent, context.idle.newStrategy(driver), context.errorHandler)
              : context.process.start(agent, context.errorHandler);
      return new RunningWatchdog(
          agent,
          driver,
          show(context, driver),
          turns,
          serveInBackground(context, agent, register),
          probeDisk(context, agent),
          warnings,
          ownDriver);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(warnings, ownDriver, register);
      throw e;
    }
  }

  private static AgentRunner run(Agent agent, IdleStrategy idle, ErrorHandler errorHandler) {
    AgentRunner runner = new AgentRunner(idle, errorHandler, null, agent);
    AgentRunner.startOnThread(runner);
    return runner;
  }

  private static ProcessFile show(Context context, MediaDriverLauncher driver) {
    String group = context.process == null ? "" : context.settings.get(Setting.CLUSTER);
    return ProcessFile.write(
        context.settings, "watchdog", driver.directory(), group, context.eventLog);
  }

  /** What waits for the disk: the register's notes, and what operators ask for. */
  private static AgentRunner serveInBackground(
      Context context, WatchdogAgent agent, FileRegister register) {
    register.notes().flushInBackground();
    Path directory = Path.of(context.settings.get(Setting.DIR));
    return run(
        new CompositeAgent(
            new NotesFlush(register.notes(), context.eventLog),
            new RequestAgent(directory, agent, context.eventLog)),
        new SleepingIdleStrategy(BACKGROUND_NS),
        context.errorHandler);
  }

  private static AgentRunner probeDisk(Context context, WatchdogAgent agent) {
    Path directory = Path.of(context.settings.get(Setting.DIR));
    return run(
        new DiskProbe(directory, agent.diskWaitsSinceNs(), context.eventLog.notices()),
        new SleepingIdleStrategy(DiskProbe.IDLE_NS),
        context.errorHandler);
  }

  static FileRegister openRegister(Context context) {
    Path file = context.registerFile();
    String cluster = context.settings.get(Setting.CLUSTER);
    SortedSet<Integer> nodeIds = context.host.topology().nodeIds();
    String address = context.host.topology().host(Topology.WATCHDOG_ID);
    RegisterFile.HomeFinder finder = FileRegister.finder(address, context.isVolumeSingle);
    if (context.lostClusterId != 0) {
      FileRegister.replaceLost(file, cluster, context.lostClusterId, nodeIds, finder);
    } else if (context.isRegisterNew) {
      FileRegister.create(file, cluster, nodeIds, finder);
    }
    return FileRegister.open(file, cluster, nodeIds, finder);
  }

  static void rehearse(Context context) {
    try {
      // With the register locked: another watchdog cannot be at it.
      WatchdogRehearsal.run(
          context.registerFile().toAbsolutePath(), context.timings, LONGEST_REHEARSAL_NS);
    } catch (RegisterException e) {
      // The register itself never grows: on a full disk the watchdog can still do its work.
      context.eventLog.event("notRehearsed", "why", e.getMessage());
    }
  }

  static void tellStart(Context context, FileRegister register) {
    View view = register.read();
    context.eventLog.event(
        "started",
        "cluster",
        register.cluster(),
        "nodes",
        register.nodeIds(),
        "version",
        view.version(),
        "epoch",
        view.epoch(),
        "primary",
        view.primaryId(),
        "damagedSlot",
        register.damagedSlot());
  }

  /** The view in the register, as of about a millisecond ago. Any thread. */
  public View view() {
    return agent.view();
  }

  /** Directory of the media driver, in which the counters are. */
  public String driverDirectory() {
    return driver.directory();
  }

  /** Which pair it watches: the id that every frame of the pair carries. Any thread. */
  public long clusterId() {
    return agent.clusterId();
  }

  /**
   * Makes a node primary alone because an operator says so, whatever may be lost (P9); the events
   * say what that is. Any thread. Completes with the new view, or with an {@link
   * IllegalArgumentException} or {@link IllegalStateException} that says what is wrong.
   */
  public CompletableFuture<View> force(int nodeId) {
    return agent.ask((protocol, nowNs) -> protocol.force(nodeId, nowNs));
  }

  /**
   * Makes another member primary while all live, as {@link
   * io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol#move} does. Completes with the
   * new view, or with an exception that says why not.
   */
  public CompletableFuture<View> move(int fromId, int toId) {
    return agent.move(fromId, toId);
  }

  /**
   * Carries out what an operator decided, once. Any thread. Completes with the view that is in
   * force then, or with a {@link
   * io.hotpair.engine.internal.protocol.watchdog.SpentDecisionException} if it counts no longer or
   * nothing waits for it, an {@link IllegalStateException} if it cannot be carried out yet, or an
   * {@link IllegalArgumentException} that says what is wrong.
   */
  public CompletableFuture<View> carryOut(OperatorDecision decision) {
    return agent.ask((protocol, nowNs) -> protocol.carryOut(decision, nowNs));
  }

  /** Whether it still runs: it stops by itself when the register or the driver fails. */
  public boolean isRunning() {
    return !agent.isClosed();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(parts);
  }

  /** What a watchdog is launched with. */
  public static final class Context {
    private final Settings settings;
    private final Host host;
    private final WatchdogTimings timings;
    private final Roster roster;
    private final IdleMode idle;
    private final boolean isRegisterNew;
    private final boolean isVolumeSingle;
    private long lostClusterId;
    private EventLog eventLog;
    private HostProcess process;
    private SuccessorPreference preference = SuccessorPreference.NONE;
    private ErrorHandler errorHandler;

    /**
     * Reads what the settings say. Nothing is written yet.
     *
     * @throws io.hotpair.engine.config.SettingsException if one of them cannot be used.
     */
    public Context(Settings settings) {
      this.settings = settings;
      host = Host.ofWatchdog(settings);
      timings = WatchdogSettings.timings(settings);
      Topology topology = host.topology();
      roster =
          new Roster(
              topology.observerIds(),
              topology.watchdogs().size(),
              WatchdogHosts.own(settings),
              SpeaksFrame.OWN);
      idle = IdleMode.of(settings, Setting.WATCHDOG_IDLE);
      isRegisterNew = settings.getBoolean(Setting.REGISTER_CREATE);
      isVolumeSingle = settings.getBoolean(Setting.VOLUME_SINGLE);
    }

    /**
     * Checks that all is there.
     *
     * @throws IllegalArgumentException naming what is missing.
     */
    public Context conclude() {
      required("eventLog", eventLog);
      required("errorHandler", errorHandler);
      return this;
    }

    private static void required(String name, Object value) {
      if (value == null) {
        throw new IllegalArgumentException(name + " is not set; set it");
      }
    }

    private Path registerFile() {
      return Path.of(settings.get(Setting.DIR)).resolve(REGISTER);
    }

    /** What it runs on. */
    Host host() {
      return host;
    }

    /**
     * Sets the id of a pair whose register is lost for good, and for which one is to be created;
     * default 0: none. An operator has to force one of its nodes then.
     */
    public Context lostClusterId(long value) {
      lostClusterId = value;
      return this;
    }

    Roster roster() {
      return roster;
    }

    /** Intervals and patience. */
    WatchdogTimings timings() {
      return timings;
    }

    /** Sets where events go; it is not closed with the watchdog. Required. */
    public Context eventLog(EventLog value) {
      eventLog = value;
      return this;
    }

    /** Where events go. */
    EventLog eventLog() {
      return eventLog;
    }

    /** Sets what it shares with the watchdogs of other components; default null: nothing. */
    public Context process(HostProcess value) {
      process = value;
      return this;
    }

    /** Sets who is to take over, where several hold equally much; default: the lowest id. */
    public Context preference(SuccessorPreference value) {
      preference = value;
      return this;
    }

    /** Who is to take over. */
    SuccessorPreference preference() {
      return preference;
    }

    /** What it shares with others; null if it is alone. */
    public HostProcess process() {
      return process;
    }

    /** Sets who hears of errors on the watchdog's thread. Required; must not throw. */
    public Context errorHandler(ErrorHandler value) {
      errorHandler = value;
      return this;
    }

    /** Who hears of errors. */
    ErrorHandler errorHandler() {
      return errorHandler;
    }
  }
}
