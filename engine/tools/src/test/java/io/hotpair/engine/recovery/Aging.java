package io.hotpair.engine.recovery;

import io.hotpair.engine.recovery.Variant.Age;
import io.hotpair.journal.directory.JournalReader;
import java.io.IOException;
import java.util.List;

/** Gives the running replicas a long history, and waits until their own retention has pruned it. */
final class Aging {
  private final Cluster cluster;
  private final Traffic traffic;
  private final Operator operator;

  Aging(Cluster cluster, Traffic traffic, Operator operator) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.operator = operator;
  }

  void run(Age age) throws IOException {
    List<NodeHost> running = cluster.replicas().stream().filter(NodeHost::isRunning).toList();
    long earlier = traffic.run();
    if (age == Age.FULL) {
      overfillOutputLogs(running);
    }
    traffic.fillSegments();
    for (NodeHost replica : running) {
      // A replica keeps two snapshots, and the records after the older one.
      for (int i = 0; i < 2; i++) {
        // Outputs after the snapshot would outlive the restart by one interval of the retention
        // task.
        takeSnapshot(replica, age == Age.QUIET ? traffic.runWithoutOutputs() : traffic.run());
      }
      cluster.await(
          "node " + replica.id + " has pruned record " + earlier,
          () -> JournalReader.open(replica.directory).firstSequence() > earlier);
    }
    if (age == Age.QUIET) {
      expireOutputs(running);
    }
  }

  private void overfillOutputLogs(List<NodeHost> running) throws IOException {
    long earlier = cluster.settle().primary().lastOutput();
    traffic.publish(Cluster.OUTPUT_LOG_BYTES);
    awaitPruned(running, earlier);
  }

  private void expireOutputs(List<NodeHost> running) throws IOException {
    long last = running.get(0).lastOutput();
    traffic.expireOutputs();
    running.forEach(NodeHost::crash);
    running.forEach(NodeHost::stop);
    cluster.clock.skipWeekend();
    for (NodeHost replica : running) {
      replica.start(cluster.build());
    }
    cluster.settle();
    awaitPruned(running, last);
  }

  private void awaitPruned(List<NodeHost> running, long output) throws IOException {
    for (NodeHost replica : running) {
      cluster.await(
          "node " + replica.id + " has pruned output " + output,
          () -> JournalReader.open(replica.outputLog).firstSequence() > output);
    }
  }

  void takeSnapshot(NodeHost replica, long record) throws IOException {
    cluster.await("record " + record + " is applied", () -> replica.status().applied() >= record);
    operator.run(replica.settings(), "snapshot");
  }
}
