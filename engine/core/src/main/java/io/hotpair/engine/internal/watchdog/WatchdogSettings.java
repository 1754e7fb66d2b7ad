package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.internal.host.HeartbeatInterval;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.transport.channel.Topology;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The validated settings of a watchdog. They are read before anything is written, so invalid
 * settings leave no files behind.
 *
 * @param lostClusterId the id of a cluster whose register is permanently lost and must be replaced
 *     by an empty register, or 0
 */
public record WatchdogSettings(
    Settings all,
    Host host,
    Roster roster,
    WatchdogTimings timings,
    IdleMode idle,
    boolean isRegisterNew,
    boolean isVolumeSingle,
    long lostClusterId) {
  /**
   * The usual gap between two duty cycles that counts as a stall of the watchdog itself. A short
   * failure-detection timeout lowers this threshold, and a long heartbeat interval raises it.
   */
  private static final long MOST_STALL_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * Reads and validates the settings.
   *
   * @throws SettingsException if a setting is invalid, or two explicit settings contradict each
   *     other
   */
  public static WatchdogSettings read(Settings settings) {
    return read(settings, 0);
  }

  /** Reads and validates the settings for a cluster whose register is lost. */
  public static WatchdogSettings read(Settings settings, long lostClusterId) {
    Host host = Host.ofWatchdog(settings);
    WatchdogTimings timings = timingsOf(settings);
    Topology topology = host.topology();
    int number = WatchdogHosts.own(settings);
    return new WatchdogSettings(
        settings,
        host,
        new Roster(
            topology.observerIds(),
            topology.watchdogs().size(),
            number,
            SpeaksFrame.OWN,
            settings.getBoolean(Setting.REGISTER_BOOTSTRAP),
            SiteSettings.of(settings)),
        timings,
        IdleMode.of(settings, Setting.WATCHDOG_IDLE),
        settings.getBoolean(Setting.REGISTER_CREATE),
        settings.getBoolean(Setting.VOLUME_SINGLE),
        lostClusterId);
  }

  Path directory() {
    return Path.of(all.get(Setting.DIR));
  }

  /**
   * Reads the timings. Defaults are adjusted to fit the other settings, and explicit values that do
   * not fit are rejected.
   */
  static WatchdogTimings timingsOf(Settings settings) {
    long heartbeatNs = HeartbeatInterval.ofNs(settings);
    long floorNs =
        notBelow(
            settings,
            HeartbeatInterval.IN_PATIENCE * heartbeatNs,
            "four times " + Setting.HEARTBEAT_INTERVAL_US.key(),
            Setting.PATIENCE_FLOOR_US,
            settings.getDuration(Setting.PATIENCE_FLOOR_US).toNanos());
    String floor = Setting.PATIENCE_FLOOR_US.key();
    long ceilingNs =
        notBelow(
            settings,
            floorNs,
            floor,
            Setting.PATIENCE_CEILING_US,
            settings.getDuration(Setting.PATIENCE_CEILING_US).toNanos());
    long startNs =
        notBelow(
            settings,
            ceilingNs,
            Setting.PATIENCE_CEILING_US.key(),
            Setting.PATIENCE_START_MS,
            settings.getDuration(Setting.PATIENCE_START_MS).toNanos());
    long progressNs = settings.getDuration(Setting.PROGRESS_TIMEOUT_MS).toNanos();
    WatchdogTimings timings = new WatchdogTimings();
    if (WarmUpMode.of(settings) == WarmUpMode.OFF) {
      timings.warmUpNs(0); // One simulated failover still loads the classes.
    }
    return timings
        .heartbeatIntervalNs(heartbeatNs)
        .patienceFloorNs(floorNs)
        .patienceCeilingNs(ceilingNs)
        .patienceMargin(settings.getDouble(Setting.PATIENCE_MARGIN))
        .patienceQuantile(settings.getDouble(Setting.PATIENCE_QUANTILE))
        .startPatienceNs(startNs)
        .suspectsSilence(settings.getBoolean(Setting.SUSPECT_SILENT))
        .ownStallNs(Math.max(2 * heartbeatNs, Math.min(MOST_STALL_NS, floorNs / 2)))
        .progressTimeoutNs(
            progressNs == 0
                ? 0
                : notBelow(settings, floorNs, floor, Setting.PROGRESS_TIMEOUT_MS, progressNs))
        .conclude();
  }

  private static long notBelow(
      Settings settings, long leastNs, String of, Setting setting, long valueNs) {
    if (valueNs >= leastNs) {
      return valueNs;
    }
    if (!settings.isGiven(setting)) {
      return leastNs;
    }
    String least =
        setting.key().endsWith(".ms")
            ? (double) leastNs / TimeUnit.MILLISECONDS.toNanos(1) + " ms"
            : TimeUnit.NANOSECONDS.toMicros(leastNs) + " us";
    throw settings.refuse(
        setting, "must not be below " + of + ", " + least + "; left out, it follows by itself");
  }
}
