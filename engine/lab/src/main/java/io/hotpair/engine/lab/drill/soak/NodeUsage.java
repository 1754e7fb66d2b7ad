package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.operator.inspect.DiskUsage;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.engine.report.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/**
 * A node's disk and memory use, and the number of times that the node has taken a snapshot or
 * pruned its journal.
 *
 * @param memoryBytes the resident memory, excluding mapped files
 * @param residentBytes the resident memory, including mapped files
 */
record NodeUsage(
    long journalBytes,
    long snapshotBytes,
    long memoryBytes,
    long residentBytes,
    long snapshots,
    long prunings) {
  private static final String SEGMENTS = "segments";
  private static final long BYTES_PER_KIB = 1024;

  static NodeUsage of(String name, Path directory, long pid, Collection<LoggedEvent> events)
      throws IOException {
    return new NodeUsage(
        DiskUsage.realBytes(directory.resolve(SEGMENTS)),
        DiskUsage.realBytes(directory.resolve(SnapshotStore.DIRECTORY_NAME)),
        memory(pid, "RssAnon:"),
        memory(pid, "VmRSS:"),
        count(name, "snapshot", events),
        count(name, "pruned", events));
  }

  private static long count(String name, String event, Collection<LoggedEvent> events) {
    return events.stream().filter(e -> e.is(event) && e.source().equals(name)).count();
  }

  private static long memory(long pid, String field) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
      if (line.startsWith(field)) {
        String number = line.substring(field.length()).strip().split(" ", -1)[0];
        return Long.parseLong(number) * BYTES_PER_KIB;
      }
    }
    return DiskUsage.UNKNOWN;
  }

  long diskBytes() {
    return journalBytes + snapshotBytes;
  }

  Json json() {
    return new Json()
        .put("journalBytes", journalBytes)
        .put("snapshotBytes", snapshotBytes)
        .put("memoryBytes", memoryBytes)
        .put("residentBytes", residentBytes)
        .put("snapshots", snapshots)
        .put("prunings", prunings);
  }
}
