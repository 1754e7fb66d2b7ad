package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.threads.AgentThread;
import io.hotpair.engine.kernel.watchdog.placement.PrimaryScheduler;
import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.protocol.PlacementPolicy;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * The resources shared by the watchdogs of a system's components: a media driver, one duty thread,
 * and the scheduler that places the primaries. Thread-safe.
 */
public final class WatchdogGroup implements AutoCloseable {
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long SCHEDULE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final HostProcess process;
  private final PrimaryScheduler scheduler;
  private final Map<String, RunningWatchdog> watchdogs = new LinkedHashMap<>();
  private final SystemSettings system;
  private final ErrorHandler errorHandler;
  private EventLog log;
  private AgentThread drains;

  /**
   * Starts the shared resources, initially without any watchdogs.
   *
   * @param errorHandler receives exceptions from the scheduler
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid
   * @throws io.hotpair.transport.TransportException if the media driver cannot be started
   */
  public WatchdogGroup(SystemSettings system, PlacementPolicy policy, ErrorHandler errorHandler) {
    this.system = system;
    this.errorHandler = errorHandler;
    long seconds = system.returnAfterSeconds();
    scheduler =
        new PrimaryScheduler(
            policy, seconds == 0 ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(seconds));
    for (String component : system.components()) {
      Map<Integer, String> hosts = new LinkedHashMap<>();
      system.replicasOf(component).forEach(host -> hosts.put(system.nodeId(host), host));
      boolean isPreferring = system.isPreferring(component);
      scheduler.add(
          component,
          hosts,
          isPreferring ? system.replicasOf(component) : List.of(),
          SiteSettings.of(system.component(component)));
    }
    process = HostProcess.ofWatchdogs(system.common(), system.components().size());
    process.start(new Scheduling(), errorHandler);
  }

  /**
   * Returns a launcher that starts a component's watchdog in this process. The scheduler then uses
   * the new watchdog in place of any earlier watchdog for that component.
   */
  public RunningWatchdog.Launcher launcher(String component) {
    SuccessorPreference preference = scheduler.successors(component);
    return (settings, events, errors) -> {
      RunningWatchdog watchdog =
          RunningWatchdog.launch(settings, events, errors, process, preference);
      try {
        process.call(() -> watchdogs.put(component, watchdog));
      } catch (RuntimeException e) {
        CloseHelper.quietClose(watchdog);
        throw e;
      }
      return watchdog;
    };
  }

  /**
   * Restores the saved list of drained hosts, and starts serving operator requests. Call this once,
   * after all watchdogs have been launched.
   *
   * @throws io.hotpair.engine.config.SettingsException if the directory cannot be used
   */
  public void serveOperators() {
    Settings common = system.common();
    Path directory = Path.of(common.get(Setting.DIR)).resolve(SystemSettings.WATCHDOG);
    try {
      log = EventLog.open(directory.resolve("scheduler-events.jsonl"), "scheduler");
      Agent agent = new IsolatedFaults(log).essential(new Drains(directory, this, log));
      drains = new AgentThread(agent, new SleepingIdleStrategy(LOOK_NS), errorHandler);
    } catch (IOException e) {
      throw common.refuse(Setting.DIR, e.getMessage()).retryable();
    }
  }

  /** Queries the scheduler on its thread, and waits for the result. */
  public <T> T ask(Function<PrimaryScheduler, T> question) {
    return process.call(() -> question.apply(scheduler));
  }

  /** Runs an action on the scheduler's thread, and waits for it to finish. */
  public void tell(Consumer<PrimaryScheduler> order) {
    process.call(Executors.callable(() -> order.accept(scheduler)));
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(drains, log, process);
  }

  /** Requests the switchovers that the scheduler proposes. Runs on the shared duty thread. */
  private final class Scheduling implements Agent {
    private final Map<String, View> seen = new HashMap<>();
    private long nextNs = System.nanoTime();

    @Override
    public int doWork() {
      long nowNs = System.nanoTime();
      if (nowNs - nextNs < 0) {
        return 0;
      }
      nextNs = nowNs + SCHEDULE_NS;
      for (Map.Entry<String, RunningWatchdog> each : watchdogs.entrySet()) {
        View view = each.getValue().view();
        if (seen.put(each.getKey(), view) != view) {
          scheduler.onView(each.getKey(), view, nowNs);
        }
      }
      PrimaryScheduler.Move move = scheduler.next(nowNs);
      if (move != null) {
        // The watchdog may refuse the switchover. The scheduler then proposes it again later.
        watchdogs.get(move.component()).move(-1, move.nodeId());
      }
      return 0;
    }

    @Override
    public String roleName() {
      return "hotpair-scheduler";
    }
  }
}
