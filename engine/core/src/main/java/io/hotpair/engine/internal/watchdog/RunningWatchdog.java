package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.IsolatedAgent;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.protocol.watchdog.SuccessorPreference;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.internal.status.DiskProbe;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.threads.AgentThread;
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
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * A running watchdog: hears the nodes' heartbeats, keeps the register and tells views. It has one
 * thread for that, or shares one with others, and one for what waits for the disk. Any thread may
 * call it.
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

  /** Starts a watchdog, alone in its process or not. */
  @FunctionalInterface
  public interface Launcher {
    /**
     * Opens the register (or creates it, if that is asked for), the driver and the channels, and
     * starts. The log is not closed with the watchdog; the handler hears of errors on its threads,
     * and must not throw.
     *
     * @throws RegisterException naming the register's file.
     * @throws io.hotpair.transport.TransportException naming the channel or driver.
     */
    RunningWatchdog launch(WatchdogSettings settings, EventLog log, ErrorHandler errors);
  }

  /** The {@link Launcher} of one with a media driver and a thread of its own. */
  public static RunningWatchdog launch(
      WatchdogSettings settings, EventLog log, ErrorHandler errors) {
    return launch(settings, log, errors, null, SuccessorPreference.NONE);
  }

  /**
   * The same in a process that it shares with others, or null; the preference says who takes over.
   */
  public static RunningWatchdog launch(
      WatchdogSettings settings,
      EventLog log,
      ErrorHandler errors,
      HostProcess process,
      SuccessorPreference preference) {
    FileRegister register = openRegister(settings);
    MediaDriverLauncher ownDriver = null;
    AutoCloseable warnings = null;
    try {
      rehearse(settings, log);
      if (process == null) {
        ownDriver = settings.host().driver().forWatchdog(errors);
      } else {
        warnings = process.listen(errors);
      }
      MediaDriverLauncher driver = ownDriver == null ? process.driver() : ownDriver;
      String group = process == null ? "" : register.cluster();
      Callable<WatchdogAgent> opening =
          () -> new WatchdogAgent(settings, log, errors, driver, register, group, preference);
      WatchdogAgent agent = process == null ? HostProcess.inPlace(opening) : process.call(opening);
      tellStart(log, register);
      AutoCloseable turns =
          process == null
              ? new AgentThread(agent, settings.idle().newStrategy(driver), errors)
              : process.start(agent, errors);
      Path directory = settings.directory();
      return new RunningWatchdog(
          agent,
          driver,
          ProcessFile.write(settings.all(), "watchdog", driver.directory(), group, log),
          turns,
          runIsolated(background(directory, agent, register, log), BACKGROUND_NS, log, errors),
          runIsolated(
              new DiskProbe(directory, agent.diskWaitsSinceNs(), log.notices()),
              DiskProbe.IDLE_NS,
              log,
              errors),
          warnings,
          ownDriver);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(warnings, ownDriver, register);
      throw e;
    }
  }

  /** Failover does not depend on these tasks, so their exceptions only raise a notice. */
  private static AgentThread runIsolated(
      Agent task, long idleNs, EventLog log, ErrorHandler errors) {
    Agent isolated = new IsolatedAgent(task, new IsolatedFaults(log));
    return new AgentThread(isolated, new SleepingIdleStrategy(idleNs), errors);
  }

  private static Agent background(
      Path directory, WatchdogAgent agent, FileRegister register, EventLog log) {
    register.notes().flushInBackground();
    return new WatchdogBackground(register.notes(), directory, agent.operators(), log);
  }

  static FileRegister openRegister(WatchdogSettings settings) {
    Path file = settings.directory().resolve(REGISTER);
    String cluster = settings.all().get(Setting.CLUSTER);
    SortedSet<Integer> nodeIds = settings.host().topology().nodeIds();
    String address = settings.host().topology().host(Topology.WATCHDOG_ID);
    RegisterFile.HomeFinder finder = FileRegister.finder(address, settings.isVolumeSingle());
    if (settings.lostClusterId() != 0) {
      FileRegister.replaceLost(file, cluster, settings.lostClusterId(), nodeIds, finder);
    } else if (settings.isRegisterNew()) {
      FileRegister.create(file, cluster, nodeIds, finder);
    }
    return FileRegister.open(file, cluster, nodeIds, finder);
  }

  static void rehearse(WatchdogSettings settings, EventLog log) {
    try {
      // With the register locked: another watchdog cannot be at it.
      Path register = settings.directory().resolve(REGISTER).toAbsolutePath();
      WatchdogRehearsal.run(register, settings.timings(), LONGEST_REHEARSAL_NS);
    } catch (RegisterException e) {
      // The register itself never grows: on a full disk the watchdog can still do its work.
      log.event("notRehearsed", "why", e.getMessage());
    }
  }

  static void tellStart(EventLog log, FileRegister register) {
    View view = register.read();
    log.event(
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

  /** The view in the register, as of about a millisecond ago. */
  public View view() {
    return agent.view();
  }

  /** Directory of the media driver, in which the counters are. */
  public String driverDirectory() {
    return driver.directory();
  }

  /** Which pair it watches: the id that every frame of the pair carries. */
  public long clusterId() {
    return agent.clusterId();
  }

  /** As {@link WatchdogProtocol#force}; completes with the new view, or with what that throws. */
  public CompletableFuture<View> force(int nodeId) {
    return agent.operators().askUntilDone((protocol, nowNs) -> protocol.force(nodeId, nowNs));
  }

  /** The same for {@link WatchdogProtocol#move}. */
  public CompletableFuture<View> move(int fromId, int toId) {
    return agent.operators().move(fromId, toId);
  }

  /** The same for {@link WatchdogProtocol#carryOut}. */
  public CompletableFuture<View> carryOut(OperatorDecision decision) {
    return agent.operators().askUntilDone((protocol, nowNs) -> protocol.carryOut(decision, nowNs));
  }

  /** Whether it still runs: it stops by itself when the register or the driver fails. */
  public boolean isRunning() {
    return !agent.isClosed();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(parts);
  }
}
