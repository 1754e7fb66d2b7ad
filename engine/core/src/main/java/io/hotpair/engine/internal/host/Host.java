package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.transport.channel.Topology;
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
   * Creates the environment of a node from the settings.
   *
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid
   */
  public static Host of(Settings settings) {
    return of(settings, 0, IdleMode.of(settings, Setting.IDLE));
  }

  /** Creates the environment of a client or subscriber from the settings. */
  public static Host ofClient(Settings settings) {
    return of(settings, 0, IdleMode.ofClient(settings));
  }

  /** Creates the environment of a watchdog from the settings. */
  public static Host ofWatchdog(Settings settings) {
    return of(settings, WatchdogHosts.own(settings), IdleMode.ofWatchdogDriver(settings));
  }

  /** Creates the environment that the watchdogs of several components share. */
  static Host ofWatchdogs(Settings settings) {
    return of(settings, 0, IdleMode.ofWatchdogDriver(settings));
  }

  private static Host of(Settings settings, int ownWatchdog, IdleMode idle) {
    ThreadSettings threads = ThreadSettings.of(settings, idle);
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
