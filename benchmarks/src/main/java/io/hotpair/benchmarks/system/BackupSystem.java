package io.hotpair.benchmarks.system;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A Hotpair cluster for the backup and restore benchmarks.
 *
 * @param heapMib each node's heap size, or 0 for the default
 */
public record BackupSystem(HotpairSystem hotpair, long heapMib) implements BenchSystem {
  @Override
  public String name() {
    return hotpair.name();
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>(hotpair.settings());
    if (heapMib > 0) {
      shown.put("heap of each node", heapMib + " MiB");
    }
    return shown;
  }

  @Override
  public BackupProcesses start(Scratch scratch) {
    BackupProcesses processes = new BackupProcesses(scratch, hotpair.site(scratch), heapMib);
    processes.launch();
    return processes;
  }
}
