package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.protocol.placement.PrimaryScheduler;
import io.hotpair.engine.protocol.PlacementPolicy;
import io.hotpair.engine.protocol.View;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;

/**
 * Carries out what the {@link PrimaryScheduler} proposes, on the thread on which all components are
 * watched. What is asked of it by another thread is done there, too.
 */
public final class SchedulerAgent implements Agent {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final PrimaryScheduler scheduler;
  private final Map<String, RunningWatchdog> watchdogs = new LinkedHashMap<>();
  private final Map<String, View> seen = new HashMap<>();
  private long nextNs = System.nanoTime();

  public SchedulerAgent(SystemSettings system, PlacementPolicy policy) {
    long seconds = system.returnAfterSeconds();
    scheduler =
        new PrimaryScheduler(
            policy, seconds == 0 ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(seconds));
    for (String component : system.components()) {
      Map<Integer, String> hosts = new LinkedHashMap<>();
      system.replicasOf(component).forEach(host -> hosts.put(system.nodeId(host), host));
      boolean isPreferring = system.isPreferring(component);
      scheduler.add(component, hosts, isPreferring ? system.replicasOf(component) : List.of());
    }
  }

  /**
   * Watches a component from now on; returns who did so far, null for nobody. On the agent's
   * thread.
   */
  public RunningWatchdog add(String component, RunningWatchdog watchdog) {
    return watchdogs.put(component, watchdog);
  }

  /** Where primaries are to be. On the agent's thread. */
  public PrimaryScheduler scheduler() {
    return scheduler;
  }

  @Override
  public int doWork() {
    long nowNs = System.nanoTime();
    if (nowNs - nextNs < 0) {
      return 0;
    }
    nextNs = nowNs + INTERVAL_NS;
    for (Map.Entry<String, RunningWatchdog> each : watchdogs.entrySet()) {
      View view = each.getValue().view();
      if (seen.put(each.getKey(), view) != view) {
        scheduler.onView(each.getKey(), view, nowNs);
      }
    }
    PrimaryScheduler.Move move = scheduler.next(nowNs);
    if (move != null) {
      // Whether it can be made is the watchdog's business; if not, it is proposed again later.
      watchdogs.get(move.component()).move(-1, move.nodeId());
    }
    return 0;
  }

  @Override
  public String roleName() {
    return "hotpair-scheduler";
  }
}
