package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.protocol.placement.PrimaryScheduler;
import io.hotpair.engine.internal.protocol.watchdog.SuccessorPreference;
import io.hotpair.engine.protocol.PlacementPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * What the watchdogs of a system's components share: a media driver, the thread that watches all
 * components, and the scheduler that says where primaries are to be. Any thread may call it.
 */
public final class SharedWatch implements AutoCloseable {
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final HostProcess process;
  private final SchedulerAgent agent;
  private final SystemSettings system;
  private final ErrorHandler errorHandler;
  private EventLog log;
  private AgentRunner drains;

  /**
   * Starts it, with nothing watched yet; the handler is told what the scheduler throws.
   *
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.transport.TransportException if the media driver cannot be started.
   */
  public SharedWatch(SystemSettings system, PlacementPolicy policy, ErrorHandler errorHandler) {
    this.system = system;
    this.errorHandler = errorHandler;
    agent = new SchedulerAgent(system, policy);
    process = HostProcess.ofWatchdogs(system.common(), system.components().size());
    process.start(agent, errorHandler);
  }

  /** Starts a component's watchdog here, which the scheduler knows instead of the one so far. */
  public RunningWatchdog.Launcher launcher(String component) {
    SuccessorPreference preference = agent.scheduler().successors(component);
    return (settings, events, errors) -> {
      RunningWatchdog watchdog =
          RunningWatchdog.launch(settings, events, errors, process, preference);
      try {
        process.call(() -> agent.add(component, watchdog));
      } catch (RuntimeException e) {
        CloseHelper.quietClose(watchdog);
        throw e;
      }
      return watchdog;
    };
  }

  /**
   * Goes on with what operators have drained, and serves them from now on. To be called once, when
   * all components are watched.
   *
   * @throws io.hotpair.engine.config.SettingsException if the directory cannot be used.
   */
  public void serveOperators() {
    Settings common = system.common();
    Path directory = Path.of(common.get(Setting.DIR)).resolve(SystemSettings.WATCHDOG);
    try {
      log = EventLog.open(directory.resolve("scheduler-events.jsonl"), "scheduler");
      DrainAgent agentOfDrains = new DrainAgent(directory, this, log);
      drains =
          new AgentRunner(new SleepingIdleStrategy(LOOK_NS), errorHandler, null, agentOfDrains);
    } catch (IOException e) {
      throw common.refuse(Setting.DIR, e.getMessage());
    }
    AgentRunner.startOnThread(drains);
  }

  /** Does something with the scheduler, on its thread. */
  public <T> T schedule(Function<PrimaryScheduler, T> work) {
    return process.call(() -> work.apply(agent.scheduler()));
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(drains, log, process);
  }
}
