package io.hotpair.engine.backup;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options of a {@link Restore}. Not thread-safe. */
public final class RestoreContext {
  /**
   * A value for {@link #restoreId} that starts a new restore with a new id. With this value, the
   * restore can start on any node's host.
   */
  public static final String NEW_ID = "new";

  final List<Settings> nodes = new ArrayList<>();
  final List<Settings> watchdogs = new ArrayList<>();
  @Nullable Path backup;
  @Nullable SystemSettings system;
  @Nullable SingleComponent component;
  @Nullable Function<String, ReplicatedService> services;
  @Nullable String restoreId;
  @Nullable Instant toTime;
  long toSequence;
  long snapshotBefore = Long.MAX_VALUE;
  Consumer<CopyProgress> progress = ignored -> {};
  DiskHook diskHook = DiskHook.NONE;

  /** Creates a context that restores to the end of the backup, and has no directories yet. */
  public RestoreContext() {}

  /**
   * Sets the backup to restore from. It is not needed if only a watchdog's directory is restored.
   *
   * @param directory the backup's directory, or a copy of it. The restore only reads this
   *     directory.
   */
  public RestoreContext from(Path directory) {
    backup = directory;
    return this;
  }

  /**
   * Restores the state after the record with this sequence number. This option is not available for
   * a whole system, because each component has its own sequence numbers.
   */
  public RestoreContext toSequence(long sequence) {
    if (sequence < 1) {
      throw new IllegalArgumentException("toSequence must be at least 1: " + sequence);
    }
    toSequence = sequence;
    toTime = null;
    return this;
  }

  /**
   * Restores the state after the last record at or before a time.
   *
   * @param time a time on the cluster's replicated clock.
   */
  public RestoreContext toTime(Instant time) {
    toTime = time;
    toSequence = 0;
    return this;
  }

  /**
   * Replays from an earlier snapshot, for example because a later snapshot is corrupt. This option
   * is not available for a whole system.
   *
   * @param sequence only snapshots before this sequence number are used.
   */
  public RestoreContext snapshotBefore(long sequence) {
    snapshotBefore = sequence;
    return this;
  }

  /**
   * Adds the directory of a node or an observer.
   *
   * @param settings the settings with which the node will run. Its {@code hotpair.dir} must be
   *     missing or empty.
   */
  public RestoreContext node(Settings settings) {
    nodes.add(settings);
    return this;
  }

  /**
   * Adds the directory of a watchdog. Restore the directory on the host and at the path where the
   * watchdog will run.
   *
   * @param settings the settings with which the watchdog will run. Its {@code hotpair.dir} must be
   *     missing or empty.
   */
  public RestoreContext watchdog(Settings settings) {
    watchdogs.add(settings);
    return this;
  }

  /**
   * Restores a system to a consistent cut, in which no component has applied an output that its
   * sender has not produced. The backup must contain all components, including those of other
   * hosts.
   *
   * @param settings the settings of the system.
   * @param hosts the hosts whose directories to fill. The list may include {@link
   *     SystemSettings#WATCHDOG}.
   * @param newService creates the service of a component. The restore uses the service only to get
   *     the names of its streams.
   */
  public RestoreContext system(
      SystemSettings settings, List<String> hosts, Function<String, ReplicatedService> newService) {
    system = settings;
    services = newService;
    for (String host : hosts) {
      if (host.equals(SystemSettings.WATCHDOG)) {
        settings.components().forEach(component -> watchdog(settings.watchdog(component)));
      } else {
        settings.componentsOn(host).forEach(component -> node(settings.replica(component, host)));
      }
    }
    return this;
  }

  /**
   * Restores one component of a system, and leaves the other components' directories alone. Use
   * this method instead of {@link #system}, and only once for a restore. The backup may be that of
   * the system, or that of this component.
   *
   * <p>The restore point need not be consistent with the other components, so the component's links
   * may stop. {@link RestoreResult#warnings} names each link and its remedy.
   *
   * @param settings the settings of the system.
   * @param name the component to restore.
   * @param hosts the hosts whose directories to fill. Each must have a replica of the component, or
   *     be {@link SystemSettings#WATCHDOG}.
   * @throws io.hotpair.engine.config.SettingsException if the component does not exist, or has no
   *     replica on one of the hosts.
   */
  public RestoreContext component(SystemSettings settings, String name, List<String> hosts) {
    component = new SingleComponent(settings, name);
    for (String host : hosts) {
      if (host.equals(SystemSettings.WATCHDOG)) {
        watchdog(settings.watchdog(name));
      } else {
        node(settings.replica(name, host));
      }
    }
    return this;
  }

  /**
   * Joins a restore that was started on another host. Without an id, the restore creates a new id,
   * and must include the directory of the node with the lowest node id.
   *
   * @param id the {@link RestoreResult#restoreId} from the first host, or {@link #NEW_ID}.
   */
  public RestoreContext restoreId(String id) {
    restoreId = id;
    return this;
  }

  /**
   * Sets the listener for progress, which is called about once a second. An exception from the
   * listener ends the restore.
   */
  public RestoreContext progress(Consumer<CopyProgress> listener) {
    progress = listener;
    return this;
  }

  boolean isToEnd() {
    return toSequence == 0 && toTime == null;
  }
}
