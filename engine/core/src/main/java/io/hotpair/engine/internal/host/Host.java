package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Settings;
import io.hotpair.transport.Topology;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * The runtime environment of a Hotpair process, derived from the settings.
 *
 * @param topology the addresses and channels of the cluster
 * @param threads the threading mode and idle strategy
 * @param driver the launcher for the media driver
 */
public record Host(Topology topology, ThreadSettings threads, DriverFactory driver) {
  /**
   * Creates the environment from the settings.
   *
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid
   */
  public static Host of(Settings settings) {
    return of(settings, 0);
  }

  /** Creates the environment of a watchdog from the settings. */
  public static Host ofWatchdog(Settings settings) {
    return of(settings, WatchdogHosts.own(settings));
  }

  private static Host of(Settings settings, int ownWatchdog) {
    ThreadSettings threads = ThreadSettings.of(settings);
    Topology topology = TopologySettings.topologyOf(settings, ownWatchdog);
    return new Host(topology, threads, new DriverFactory(settings, threads, topology));
  }

  /**
   * Returns the watchdog addresses to which a node opens liveness connections. The list is empty in
   * IPC mode.
   */
  public List<InetSocketAddress> lifelines() {
    return topology.mode() == Topology.Mode.IPC ? List.of() : topology.watchdogs();
  }
}
