package io.hotpair.engine.backup;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options of a {@link Backup}. Not thread-safe. */
@NullMarked
public final class BackupContext {
  /** Default of {@link #maxBytesPerSecond}: 100 MiB. */
  public static final long DEFAULT_MAX_BYTES_PER_SECOND = 100L << 20;

  /** The nodes to back up, by the subdirectory of the target; empty for the target itself. */
  final Map<String, Settings> nodes = new LinkedHashMap<>();

  @Nullable Path target;
  @Nullable Duration keep;
  long maxBytesPerSecond = DEFAULT_MAX_BYTES_PER_SECOND;
  BackupListener listener = new BackupListener() {};

  // Tests replace these.
  DiskHook diskHook = DiskHook.NONE;
  Function<Path, Optional<NodePosition>> positions = NodePosition::ofRunningNode;
  Clock clock = Clock.systemUTC();

  /** Creates a context without a source or a target. */
  public BackupContext() {}

  /**
   * Backs up one node or observer.
   *
   * @param settings with which it runs on this host.
   * @return this.
   */
  public BackupContext settings(Settings settings) {
    nodes.clear();
    nodes.put("", settings);
    return this;
  }

  /**
   * Backs up all components of a system that have a replica on this host, each into a subdirectory
   * of the target with the component's name.
   *
   * @param system the settings of the system.
   * @param host this host's name in the system.
   * @return this.
   */
  public BackupContext system(SystemSettings system, String host) {
    return system(system, host, system.componentsOn(host));
  }

  /**
   * Backs up some components of a system, for example those that no other host backs up.
   *
   * @param system the settings of the system.
   * @param host this host's name in the system.
   * @param components each has a replica on this host.
   * @return this.
   */
  public BackupContext system(SystemSettings system, String host, List<String> components) {
    nodes.clear();
    components.forEach(component -> nodes.put(component, system.replica(component, host)));
    return this;
  }

  /**
   * Sets the target.
   *
   * @param directory missing, empty, or with an earlier backup of the same cluster.
   * @return this.
   */
  public BackupContext to(Path directory) {
    target = directory;
    return this;
  }

  /**
   * Limits how fast the backup reads the node's files. It never writes more than it reads.
   *
   * @param value bytes per second; 0 for no limit.
   * @return this.
   */
  public BackupContext maxBytesPerSecond(long value) {
    if (value < 0) {
      throw new IllegalArgumentException("maxBytesPerSecond must not be negative: " + value);
    }
    maxBytesPerSecond = value;
    return this;
  }

  /**
   * Deletes the files that are needed only to restore moments older than an age.
   *
   * @param age null, the default, keeps everything.
   * @return this.
   */
  public BackupContext keep(@Nullable Duration age) {
    if (age != null && age.isNegative()) {
      throw new IllegalArgumentException("keep must not be negative: " + age);
    }
    keep = age;
    return this;
  }

  /**
   * Sets the listener.
   *
   * @param value by default only warnings are reported, on standard error.
   * @return this.
   */
  public BackupContext listener(BackupListener value) {
    listener = value;
    return this;
  }
}
