package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.nio.file.Path;
import java.util.List;

/** Connects Aeron Cluster's clients. Its signatures have only types that both class paths share. */
public interface PeerClients {
  /**
   * Where a client runs, and how it reaches the cluster.
   *
   * @param nodes the nodes' addresses
   * @param memory the parent of the client's driver directory
   */
  record Setup(List<String> nodes, int portBase, String address, Path memory, int mtuLength) {}

  /** Returns the version of Aeron that the clients run with. */
  String version();

  /**
   * Connects a client, and waits until it can offer operations.
   *
   * @param recipients null, or the recipients of the headline workload, which adds a subscriber
   */
  LoadTarget connect(Setup setup, LoadTarget.AnswerSink sink, Recipients recipients);
}
