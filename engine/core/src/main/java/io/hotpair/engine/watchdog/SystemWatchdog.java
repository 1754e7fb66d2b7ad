package io.hotpair.engine.watchdog;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.watchdog.SharedWatch;
import io.hotpair.engine.protocol.PlacementPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * The watchdog of a system of several components, embedded. Each component has a view of its own;
 * one thread watches all of them. Any thread may call its methods.
 */
public final class SystemWatchdog implements AutoCloseable {
  private final SharedWatch watch;
  private final Map<String, Watchdog> watchdogs = new LinkedHashMap<>();
  private boolean isTroubleTold;

  private SystemWatchdog(SystemSettings system, PlacementPolicy policy) {
    GuardedPolicy guarded = new GuardedPolicy(policy, this::onSchedulerError);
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

  /** Tells the first trouble; what follows is as a rule the same again. The watching thread. */
  private void onSchedulerError(Throwable error) {
    if (!isTroubleTold) {
      isTroubleTold = true;
      System.err.println("hotpair: " + error.getMessage() + "; the components are watched as ever");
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

  @Override
  public void close() {
    CloseHelper.quietCloseAll(watchdogs.values());
    CloseHelper.quietClose(watch);
  }
}
