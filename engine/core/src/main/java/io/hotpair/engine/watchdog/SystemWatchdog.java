package io.hotpair.engine.watchdog;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.internal.watchdog.WatchdogGroup;
import io.hotpair.engine.protocol.PlacementPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/**
 * An embedded watchdog for a system of several components. Each component has its own view, and one
 * thread monitors all components. Thread-safe.
 */
public final class SystemWatchdog implements AutoCloseable {
  private final WatchdogGroup watch;
  private final Map<String, Watchdog> watchdogs = new ConcurrentHashMap<>();
  private final CloseOnce closer = new CloseOnce(this::release);
  private boolean isErrorPrinted;

  private SystemWatchdog(SystemSettings system, PlacementPolicy policy) {
    GuardedPolicy guarded = new GuardedPolicy(policy, this::onPolicyError);
    watch = new WatchdogGroup(system, guarded, this::onSchedulerError);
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

  /** Raises the notice on every component, because all components share the scheduler. */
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

  /** Prints only the first error, because later errors usually repeat it. */
  private synchronized void printFirst(Throwable error) {
    if (!isErrorPrinted) {
      isErrorPrinted = true;
      System.err.println(
          "hotpair: " + error.getMessage() + "; the watchdog keeps monitoring the components");
    }
  }

  /**
   * Starts a watchdog with the default placement policy. Each component gets its own event log.
   *
   * @param system the system to monitor. For a new system, set {@code hotpair.register.create} to
   *     create the registers.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws RuntimeException if a register cannot be used. The message names the file and the
   *     remedy.
   */
  public static SystemWatchdog launch(SystemSettings system) {
    return launch(system, PlacementPolicy.PREFERRED_THEN_IDLEST);
  }

  /**
   * Starts a watchdog like {@link #launch(SystemSettings)}, but with a custom placement policy.
   *
   * @param policy chooses the host for a component's primary when several hosts are eligible.
   */
  public static SystemWatchdog launch(SystemSettings system, PlacementPolicy policy) {
    JvmOptions.requireBuffers();
    return Interrupts.deferredDuring(() -> new SystemWatchdog(system, policy));
  }

  /**
   * Returns the watchdog of one component, or null if the component does not exist. Do not close
   * the returned watchdog. Close this object instead.
   */
  public Watchdog component(String name) {
    return watchdogs.get(name);
  }

  /**
   * Moves all primaries off a host, for example before a reboot or an upgrade. Each switchover
   * takes a few milliseconds. No primaries are placed on the host until its replicas restart.
   *
   * @throws IllegalArgumentException if no component has a replica on this host.
   */
  public void drain(String host) {
    watch.tell(scheduler -> scheduler.drain(host));
  }

  /** Allows a drained host to run primaries again, without a restart of its replicas. */
  public void endDrain(String host) {
    watch.tell(scheduler -> scheduler.endDrain(host));
  }

  /**
   * Returns the names of the components whose primary is on a host. The list is empty once the host
   * is drained.
   */
  public List<String> primariesOn(String host) {
    return watch.ask(scheduler -> scheduler.primariesOn(host));
  }

  /** Stops monitoring all components. The threading rules of {@link Watchdog#close} apply. */
  @Override
  public void close() {
    closer.close();
  }

  private void release() {
    CloseHelper.quietCloseAll(watchdogs.values());
    CloseHelper.quietClose(watch);
  }
}
