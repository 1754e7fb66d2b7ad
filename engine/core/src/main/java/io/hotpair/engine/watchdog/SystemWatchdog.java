package io.hotpair.engine.watchdog;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.watchdog.SharedWatch;
import io.hotpair.engine.protocol.PlacementPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/**
 * The watchdog of a system of several components, embedded. Each component has a view of its own;
 * one thread watches all of them. Any thread may call its methods.
 */
public final class SystemWatchdog implements AutoCloseable {
  private final SharedWatch watch;
  private final Map<String, Watchdog> watchdogs = new ConcurrentHashMap<>();
  private final CloseOnce closer = new CloseOnce(this::release);
  private boolean isTroubleTold;

  private SystemWatchdog(SystemSettings system, PlacementPolicy policy) {
    GuardedPolicy guarded = new GuardedPolicy(policy, this::onPolicyError);
    watch = new SharedWatch(system, guarded, this::onSchedulerError);
    try {
      for (String component : system.components()) {
        WatchdogContext context = new WatchdogContext().settings(system.watchdog(component));
        watchdogs.put(component, Watchdog.launch(context, watch.launcher(component)));
      }
      watch.serveOperators();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The scheduler serves all components, so each of them shows its notices. */
  private void onPolicyError(Throwable error) {
    for (Watchdog watchdog : watchdogs.values()) {
      watchdog.faults().onCallbackFailed("PlacementPolicy", "The default policy decided.", error);
    }
    printFirst(error);
  }

  private void onSchedulerError(Throwable error) {
    watchdogs.values().forEach(each -> each.faults().onTaskFailed("hotpair-scheduler", error));
    printFirst(error);
  }

  /** Later errors are usually repetitions of the first. */
  private synchronized void printFirst(Throwable error) {
    if (!isTroubleTold) {
      isTroubleTold = true;
      System.err.println(
          "hotpair: " + error.getMessage() + "; the watchdog keeps monitoring the components");
    }
  }

  /**
   * Starts it, with an event log for each component, and the usual policy.
   *
   * @param system to watch; {@code hotpair.register.create} makes the registers of a new one.
   * @return the running watchdog.
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws RuntimeException if a register cannot be used; it names the file and the way out.
   */
  public static SystemWatchdog launch(SystemSettings system) {
    return launch(system, PlacementPolicy.PREFERRED_THEN_IDLEST);
  }

  /**
   * The same with a policy of one's own.
   *
   * @param system to watch.
   * @param policy decides which host carries a component's primary, where several could.
   * @return the running watchdog.
   */
  public static SystemWatchdog launch(SystemSettings system, PlacementPolicy policy) {
    JvmOptions.requireBuffers();
    return new SystemWatchdog(system, policy);
  }

  /**
   * Watches one of the components.
   *
   * @param name of the component.
   * @return its watchdog, not to be closed alone; null if there is no such component.
   */
  public Watchdog component(String name) {
    return watchdogs.get(name);
  }

  /**
   * Has other hosts carry all primaries of a host, and keeps it free until its replicas are started
   * anew: before a reboot or an upgrade. It takes some milliseconds for each.
   *
   * @param host of the system.
   * @throws IllegalArgumentException if no component has a replica there.
   */
  public void drain(String host) {
    watch.tell(scheduler -> scheduler.drain(host));
  }

  /**
   * Lets a drained host carry primaries again, though its replicas were not started anew.
   *
   * @param host of the system.
   */
  public void endDrain(String host) {
    watch.tell(scheduler -> scheduler.endDrain(host));
  }

  /**
   * The components whose primary is on a host.
   *
   * @param host of the system.
   * @return names; none once it is drained.
   */
  public List<String> primariesOn(String host) {
    return watch.ask(scheduler -> scheduler.primariesOn(host));
  }

  /** Stops watching all components. It is as safe to call as {@link Watchdog#close}. */
  @Override
  public void close() {
    closer.close();
  }

  private void release() {
    CloseHelper.quietCloseAll(watchdogs.values());
    CloseHelper.quietClose(watch);
  }
}
