package io.hotpair.engine.harness;

import io.hotpair.engine.internal.counters.CountersFile;
import io.hotpair.engine.internal.status.ProcessFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How far a component's nodes have come, by their counters. */
public record NodeProgress(PairSite site) {
  /** The last sequence in a node's journal, and the last that its service applied. */
  private record Reading(long held, long applied) {}

  /** Reads the counters of a node's running process; empty if they cannot be read now. */
  private Optional<Reading> read(int nodeId) {

    try {
      for (ProcessFile.Entry entry : ProcessFile.running(site.directoryOf(nodeId))) {
        try (CountersFile counters = CountersFile.open(entry.counters())) {
          Map<String, Long> values = counters.read(entry.group());
          Long held = values.get("node " + nodeId + " held");
          Long applied = values.get("node " + nodeId + " applied");
          if (held != null && applied != null) {
            return Optional.of(new Reading(held, applied));
          }
        }
      }
    } catch (IOException e) {
      // The process is only starting, or it has just ended: the next reading tells.
    }
    return Optional.empty();
  }

  /** Of those that can be read. */
  private List<Reading> readings(List<Integer> nodeIds) {
    return nodeIds.stream().map(this::read).flatMap(Optional::stream).toList();
  }

  /** How many records the slowest node that runs is behind the fastest. */
  public long lag() {
    List<Reading> all = readings(site.nodeIds());
    long most = all.stream().mapToLong(Reading::held).max().orElse(0);
    return Math.max(0, most - all.stream().mapToLong(Reading::applied).min().orElse(0));
  }

  /** The last record that any node holds; 0 if none can be read. */
  public long held() {
    return readings(site.nodeIds()).stream().mapToLong(Reading::held).max().orElse(0);
  }

  /** The last record that every node has applied; 0 if one of them cannot be read. */
  public long applied() {
    return site.followerIds().stream()
        .map(this::read)
        .mapToLong(reading -> reading.map(Reading::applied).orElse(0L))
        .min()
        .orElse(0);
  }

  /** Whether every node has applied all that any of them holds. */
  public boolean isLevel() {
    List<Reading> all = readings(site.followerIds());
    return all.size() == site.followerIds().size()
        && all.stream().distinct().count() == 1
        && all.get(0).held() == all.get(0).applied();
  }
}
