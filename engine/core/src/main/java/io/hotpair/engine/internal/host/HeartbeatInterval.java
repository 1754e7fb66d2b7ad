package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.util.concurrent.TimeUnit;

/**
 * Determines a node's heartbeat interval. An explicit setting is used as is. The default is
 * shortened if the failure-detection timeout requires it.
 */
public final class HeartbeatInterval {
  /** The number of heartbeats that must fit into the minimum failure-detection timeout. */
  public static final int IN_PATIENCE = 4;

  private HeartbeatInterval() {}

  /**
   * Returns the heartbeat interval in nanoseconds.
   *
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid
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
