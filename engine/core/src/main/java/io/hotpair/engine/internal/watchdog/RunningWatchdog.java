package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.status.DiskProbe;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.engine.internal.threads.AgentThread;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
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
 * A running watchdog, which receives the nodes' heartbeats, maintains the register and sends views.
 * That work runs on one duty thread, which may be shared with other watchdogs. Work that blocks on
 * the disk runs in the background. Thread-safe.
 */
public final class RunningWatchdog implements AutoCloseable {
  private static final String REGISTER = "register";
  private static final long BACKGROUND_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final WatchdogAgent agent;
  private final MediaDriverLauncher driver;
  private final AutoCloseable[] parts;

  /**
   * Creates the watchdog.
   *
   * @param parts the resources to close with the watchdog, in closing order; elements may be null
   */
  RunningWatchdog(WatchdogAgent agent, MediaDriverLauncher driver, AutoCloseable... parts) {
    this.agent = agent;
    this.driver = driver;
    this.parts = parts;
  }

  /** Starts a watchdog, either standalone or in a shared process. */
  @FunctionalInterface
  public interface Launcher {
    /**
     * Opens the register (or creates it, if requested), the media driver and the channels, and
     * starts the watchdog.
     *
     * @param log the event log, which is not closed with the watchdog
     * @param errors receives errors from the watchdog's threads, and must not throw
     * @throws RegisterException if the register cannot be used; the message names the file
     * @throws io.hotpair.transport.TransportException if a channel or the driver fails; the message
     *     names which
     */
    RunningWatchdog launch(WatchdogSettings settings, EventLog log, ErrorHandler errors);
  }

  /** Launches a watchdog with its own media driver and duty thread. See {@link Launcher#launch}. */
  public static RunningWatchdog launch(
      WatchdogSettings settings, EventLog log, ErrorHandler errors) {
    return launch(settings, log, errors, null, SuccessorPreference.NONE);
  }

  /**
   * Launches a watchdog that may share its process with other watchdogs.
   *
   * @param process the shared resources, or null for a standalone watchdog
   * @param preference chooses the successor of a failed primary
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
      var placement = new WatchdogAgent.Placement(group, preference);
      Callable<WatchdogAgent> opening =
          () -> new WatchdogAgent(settings, log, errors, driver, register, placement);
      WatchdogAgent agent = process == null ? HostProcess.inPlace(opening) : process.call(opening);
      logStart(log, register);
      AutoCloseable turns =
          process == null
              ? new AgentThread(agent, settings.idle().newStrategy(driver), errors)
              : process.start(agent, errors);
      Path directory = settings.directory();
      ProcessFile shown =
          ProcessFile.write(settings.all(), "watchdog", null, driver.directory(), group, log);
      return new RunningWatchdog(
          agent,
          driver,
          shown,
          turns,
          runIsolated(background(directory, agent, register, log), BACKGROUND_NS, log, errors),
          runIsolated(
              new DiskProbe(directory, agent.diskWaitsSinceNs(), log.notices()).watch(shown),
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

  /**
   * Launches the watchdog of a scratch cluster. It has no warm-up and no background tasks, and
   * tools do not see it.
   */
  public static RunningWatchdog launchScratch(
      WatchdogSettings settings, EventLog log, ErrorHandler errors) {
    FileRegister register = openRegister(settings);
    MediaDriverLauncher driver = null;
    try {
      driver = settings.host().driver().forWatchdog(errors);
      WatchdogAgent agent =
          new WatchdogAgent(settings, log, errors, driver, register, WatchdogAgent.Placement.ALONE);
      AgentThread turns = new AgentThread(agent, settings.idle().newStrategy(driver), errors);
      return new RunningWatchdog(agent, driver, turns, driver);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(driver, register);
      throw e;
    }
  }

  /**
   * Runs a background task on its own thread. An exception from the task only raises a notice,
   * because failover does not depend on background tasks.
   */
  private static AgentThread runIsolated(
      Agent task, long idleNs, EventLog log, ErrorHandler errors) {
    Agent isolated = new IsolatedFaults(log).isolated(task);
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
    RegisterFile.StorageIdentityFinder finder =
        FileRegister.finder(address, settings.isVolumeSingle());
    if (settings.lostClusterId() != 0) {
      FileRegister.replaceLost(file, cluster, settings.lostClusterId(), nodeIds, finder);
    } else if (settings.isRegisterNew()) {
      FileRegister.create(file, cluster, nodeIds, finder);
    }
    return FileRegister.open(file, cluster, nodeIds, finder);
  }

  static void rehearse(WatchdogSettings settings, EventLog log) {
    try {
      // The register is locked, so no other watchdog can be using the warm-up file.
      Path register = settings.directory().resolve(REGISTER).toAbsolutePath();
      WatchdogWarmUp.run(register, settings.timings(), settings.timings().warmUpNs());
    } catch (RegisterException e) {
      // The register itself never grows, so the watchdog can still work on a full disk.
      log.event("notRehearsed", "why", e.getMessage());
    }
  }

  static void logStart(EventLog log, FileRegister register) {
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
        register.damagedSlot(),
        "build",
        Build.CURRENT);
  }

  /** Returns the register's view, which may be about a millisecond old. */
  public View view() {
    return agent.view();
  }

  /** Returns what {@link WatchdogProtocol#isReady} has just returned on the watchdog's thread. */
  public boolean isReady() {
    return agent.isReady();
  }

  /** Returns the media driver's directory, which contains the counters. */
  public String driverDirectory() {
    return driver.directory();
  }

  /** Returns the id of the watched cluster. Every frame of the cluster carries this id. */
  public long clusterId() {
    return agent.clusterId();
  }

  /**
   * Runs {@link WatchdogProtocol#force} on the watchdog's thread. The future completes with the new
   * view, or with the exception thrown.
   */
  public CompletableFuture<View> force(int nodeId) {
    return agent.operators().askUntilDone((protocol, nowNs) -> protocol.force(nodeId, nowNs));
  }

  /**
   * Runs {@link WatchdogProtocol#move} on the watchdog's thread. The future completes with the new
   * view, or with the exception thrown.
   */
  public CompletableFuture<View> move(int fromId, int toId) {
    return agent.operators().move(fromId, toId);
  }

  /**
   * Runs {@link WatchdogProtocol#carryOut} on the watchdog's thread. The future completes with the
   * new view, or with the exception thrown.
   */
  public CompletableFuture<View> carryOut(OperatorDecision decision) {
    return agent.operators().askUntilDone((protocol, nowNs) -> protocol.carryOut(decision, nowNs));
  }

  /**
   * Returns whether the watchdog is still running. It stops itself if the register or the media
   * driver fails.
   */
  public boolean isRunning() {
    return !agent.isClosed();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(parts);
  }
}
