package io.hotpair.engine.backup;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.status.NodePosition;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options of a {@link Backup}. Not thread-safe. */
public final class BackupContext {
  /** The default for {@link #maxBytesPerSecond}, which is 100 MiB. */
  public static final long DEFAULT_MAX_BYTES_PER_SECOND = 100L << 20;

  /**
   * The nodes to back up, keyed by their subdirectory of the target. An empty key means the target
   * itself.
   */
  final Map<String, Settings> nodes = new LinkedHashMap<>();

  @Nullable Path target;
  @Nullable Duration keep;
  long maxBytesPerSecond = DEFAULT_MAX_BYTES_PER_SECOND;
  BackupListener listener = new BackupListener() {};

  // Tests replace these.
  DiskHook diskHook = DiskHook.NONE;
  Clock clock = Clock.systemUTC();
  Function<Path, Optional<NodePosition>> positions = NodePosition::ofRunningNode;

  /** Creates a context without a source or a target. */
  public BackupContext() {}

  /**
   * Backs up one node or observer.
   *
   * @param settings the settings with which the node runs on this host.
   */
  public BackupContext settings(Settings settings) {
    nodes.clear();
    nodes.put("", settings);
    return this;
  }

  /**
   * Backs up all components of a system that have a replica on this host. Each component goes into
   * a subdirectory of the target, named after the component.
   *
   * @param host this host's name in the system.
   */
  public BackupContext system(SystemSettings system, String host) {
    return system(system, host, system.componentsOn(host));
  }

  /**
   * Backs up selected components of a system, for example the components that no other host backs
   * up.
   *
   * @param host this host's name in the system.
   * @param components the names of the components. Each must have a replica on this host.
   */
  public BackupContext system(SystemSettings system, String host, List<String> components) {
    nodes.clear();
    components.forEach(component -> nodes.put(component, system.replica(component, host)));
    return this;
  }

  /**
   * Sets the target directory. It must be missing, be empty, or contain an earlier backup of the
   * same cluster.
   */
  public BackupContext to(Path directory) {
    target = directory;
    return this;
  }

  /**
   * Limits how fast the backup reads the node's files. The backup never writes more than it reads.
   *
   * @param value bytes per second, or 0 for no limit.
   */
  public BackupContext maxBytesPerSecond(long value) {
    if (value < 0) {
      throw new IllegalArgumentException("maxBytesPerSecond must not be negative: " + value);
    }
    maxBytesPerSecond = value;
    return this;
  }

  /**
   * Limits how far back the backup can be restored. The backup deletes a file once no restore point
   * within this limit needs the file.
   *
   * @param age the age of the oldest restore point to keep. With null, the default, everything is
   *     kept.
   */
  public BackupContext keep(@Nullable Duration age) {
    if (age != null && age.isNegative()) {
      throw new IllegalArgumentException("keep must not be negative: " + age);
    }
    keep = age;
    return this;
  }

  /** Sets the listener. The default listener only prints warnings to standard error. */
  public BackupContext listener(BackupListener value) {
    listener = value;
    return this;
  }
}
