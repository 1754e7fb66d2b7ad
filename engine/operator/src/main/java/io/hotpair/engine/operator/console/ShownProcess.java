package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.status.DiskQuery;
import io.hotpair.engine.internal.status.ProcessState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a process on this host. A process that runs several components has one instance for
 * each component.
 *
 * @param name the display name
 * @param state the current state
 * @param settings the settings that the process runs with
 */
public record ShownProcess(String name, ProcessState state, Settings settings) {
  /**
   * Finds the processes that are running or were killed.
   *
   * @param processes the settings of every process that may run on this host, keyed by the prefix
   *     of its display name
   */
  public static List<ShownProcess> of(Map<String, Settings> processes) {
    List<ShownProcess> found = new ArrayList<>();
    processes.forEach((prefix, settings) -> {
      for (ProcessState state : ProcessState.of(directoryOf(settings))) {
        String own = state.process().name();
        String name = prefix.equals(own) ? own : (prefix + " " + own).strip();
        found.add(new ShownProcess(name, state, settings));
      }
    });
    return found;
  }

  /** Returns a process's {@code hotpair.dir} as an absolute path. */
  public static Path directoryOf(Settings settings) {
    return Path.of(settings.get(Setting.DIR)).toAbsolutePath().normalize();
  }

  /**
   * Returns lines that describe a node's storage. The list is empty if the process is a watchdog,
   * or if the disk is stalled.
   */
  public List<String> storageText() {
    return storage().map(storage -> storage.text(state.own())).orElse(List.of());
  }

  private Optional<StorageStatus> storage() {
    return hasStorage() ? DiskQuery.to(this::readStorage) : Optional.empty();
  }

  boolean hasStorage() {
    return state.isNode() && state.process().isAlive() && state.diskWaitNs() == 0;
  }

  /** Reads the storage status. This call blocks if the disk is stalled. */
  StorageStatus readStorage() {
    return StorageStatus.of(
        settings, System.currentTimeMillis(), state.own().clusterTime().toEpochMilli());
  }

  /** Returns the full status in the format of {@code status --json}. */
  public Map<String, Object> toJson() {
    return toJson(storage());
  }

  Map<String, Object> toJson(Optional<StorageStatus> storage) {
    Map<String, Object> object = state.toJson();
    object.put("name", name);
    storage.ifPresent(it -> object.put("storage", it.toJson()));
    SiteStatus.of(this).ifPresent(sites -> object.put("sites", sites.text()));
    return object;
  }
}
