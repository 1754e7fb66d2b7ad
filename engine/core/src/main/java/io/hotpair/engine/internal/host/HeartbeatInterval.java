package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.util.concurrent.TimeUnit;

/** How often a node is to say that it is alive: as is set, or as the patience with it needs it. */
public final class HeartbeatInterval {
  /** So many heartbeats fit into the least patience. */
  public static final int IN_PATIENCE = 4;

  private HeartbeatInterval() {}

  /**
   * Reads it.
   *
   * @throws io.hotpair.engine.config.SettingsException if it cannot be used.
   */
  public static long ofNs(Settings settings) {
    long intervalUs = settings.getLong(Setting.HEARTBEAT_INTERVAL_US);
    if (!settings.isGiven(Setting.HEARTBEAT_INTERVAL_US)) {
      long floorUs = settings.getLong(Setting.PATIENCE_FLOOR_US);
      intervalUs = Math.min(intervalUs, floorUs / IN_PATIENCE);
    }
    return TimeUnit.MICROSECONDS.toNanos(intervalUs);
  }
}
