package io.hotpair.engine.lab.harness;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.counters.CountersFile;
import io.hotpair.engine.internal.status.ProcessFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the positions of a component's nodes from their counters. */
public final class NodeProgress {
  private final PairSite site;

  /** Finding a process reads the files of all processes on the host, which disturbs a load. */
  private final Map<Integer, List<ProcessFile.Entry>> found = new ConcurrentHashMap<>();

  public NodeProgress(PairSite site) {
    this.site = site;
  }

  private List<ProcessFile.Entry> processesOf(int nodeId) {
    return found.compute(
        nodeId,
        (id, known) ->
            known != null && !known.isEmpty() && known.stream().allMatch(NodeProgress::isRunning)
                ? known
                : ProcessFile.running(site.directoryOf(id)));
  }

  private static boolean isRunning(ProcessFile.Entry process) {
    return ProcessHandle.of(process.pid()).isPresent() && Files.exists(process.counters());
  }

  /** A node's append position and applied position. */
  private record Reading(long held, long applied) {}

  /**
   * Reads the counters of a running node. The result is empty if they cannot be read at the moment.
   */
  private Optional<Reading> read(int nodeId) {

    try {
      for (ProcessFile.Entry entry : processesOf(nodeId)) {
        try (CountersFile counters = CountersFile.open(entry.counters())) {
          Map<String, Long> values = counters.read(entry.group());
          Long held = values.get("node " + nodeId + " " + CounterName.APPENDED.label());
          Long applied = values.get("node " + nodeId + " " + CounterName.APPLIED.label());
          if (held != null && applied != null) {
            return Optional.of(new Reading(held, applied));
          }
        }
      }
    } catch (IOException e) {
      // The process is still starting or has just exited. The next poll tries again.
    }
    found.remove(nodeId);
    return Optional.empty();
  }

  /** Reads the given nodes, and skips those whose counters are unavailable. */
  private List<Reading> readings(List<Integer> nodeIds) {
    return nodeIds.stream().map(this::read).flatMap(Optional::stream).toList();
  }

  /**
   * Returns how many records the slowest running node lags behind: the highest append position
   * minus the lowest applied position.
   */
  public long lag() {
    List<Reading> all = readings(site.nodeIds());
    long most = all.stream().mapToLong(Reading::held).max().orElse(0);
    return Math.max(0, most - all.stream().mapToLong(Reading::applied).min().orElse(0));
  }

  /** Returns the highest append position of any node, or 0 if no node can be read. */
  public long held() {
    return readings(site.nodeIds()).stream().mapToLong(Reading::held).max().orElse(0);
  }

  /**
   * Returns the last record that every node and observer has applied, or 0 if any of them cannot be
   * read.
   */
  public long applied() {
    return site.replicaIds().stream()
        .map(this::read)
        .mapToLong(reading -> reading.map(Reading::applied).orElse(0L))
        .min()
        .orElse(0);
  }

  /**
   * Returns whether every node and observer has applied all records that any of them has appended.
   */
  public boolean isCaughtUp() {
    List<Reading> all = readings(site.replicaIds());
    return all.size() == site.replicaIds().size()
        && all.stream().distinct().count() == 1
        && all.get(0).held() == all.get(0).applied();
  }
}
