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
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options of a {@link Restore}. Not thread-safe. */
@NullMarked
public final class RestoreContext {
  /** For {@link #restoreId}: creates a new id, whichever nodes are restored. */
  public static final String NEW_ID = "new";

  final List<Settings> nodes = new ArrayList<>();
  final List<Settings> watchdogs = new ArrayList<>();
  @Nullable Path backup;
  @Nullable SystemSettings system;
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
   * Sets the backup. A restore that fills only a watchdog's directory does not need it.
   *
   * @param directory of the backup, or a copy. It is only read.
   * @return this.
   */
  public RestoreContext from(Path directory) {
    backup = directory;
    return this;
  }

  /**
   * Restores the state after one record. Not for a system, whose components count separately.
   *
   * @param sequence of that record.
   * @return this.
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
   * @param time by the cluster's replicated clock.
   * @return this.
   */
  public RestoreContext toTime(Instant time) {
    toTime = time;
    toSequence = 0;
    return this;
  }

  /**
   * Replays from an earlier snapshot, for example because a later one is corrupt. Not for a system.
   *
   * @param sequence snapshots of this record and of later ones are not used.
   * @return this.
   */
  public RestoreContext snapshotBefore(long sequence) {
    snapshotBefore = sequence;
    return this;
  }

  /**
   * Adds the directory of a node or an observer.
   *
   * @param settings with which it will run; {@code hotpair.dir} is missing or empty.
   * @return this.
   */
  public RestoreContext node(Settings settings) {
    nodes.add(settings);
    return this;
  }

  /**
   * Adds the directory of a watchdog. Restore it on the host and at the path where it will run.
   *
   * @param settings with which it will run; {@code hotpair.dir} is missing or empty.
   * @return this.
   */
  public RestoreContext watchdog(Settings settings) {
    watchdogs.add(settings);
    return this;
  }

  /**
   * Restores a system to a consistent cut: no component has applied an output that its sender has
   * not produced. The backup must contain all components, even those of other hosts.
   *
   * @param settings of the system.
   * @param hosts whose directories to fill; may include {@link SystemSettings#WATCHDOG}.
   * @param newService creates the service of a component. Only the names of its streams are used.
   * @return this.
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
   * Makes the directories part of a restore that was begun on another host. Without an id, the
   * directories must include that of the node with the lowest id, and a new id is created.
   *
   * @param id {@link RestoreResult#restoreId} from the first host, or {@link #NEW_ID}.
   * @return this.
   */
  public RestoreContext restoreId(String id) {
    restoreId = id;
    return this;
  }

  /**
   * Sets the listener for progress.
   *
   * @param listener called about once a second. An exception from it ends the restore.
   * @return this.
   */
  public RestoreContext progress(Consumer<CopyProgress> listener) {
    progress = listener;
    return this;
  }

  boolean isToEnd() {
    return toSequence == 0 && toTime == null;
  }
}
