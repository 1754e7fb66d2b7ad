package io.hotpair.benchmarks.system;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.IntStream;

/** The endpoints of an Aeron Cluster's nodes, derived from their addresses and a base port. */
record AeronClusterPorts(List<String> addresses, int base) {
  private static final int PER_NODE = 10;
  private static final int ARCHIVE = 1;
  private static final int INGRESS = 2;
  private static final int CONSENSUS = 3;
  private static final int LOG = 4;
  private static final int CATCH_UP = 5;
  private static final int LOG_CONTROL = 6;
  private static final String LOG_GROUP = "239.196.0.1";

  private String endpoint(int nodeId, int offset) {
    return addresses.get(nodeId) + ":" + (base + nodeId * PER_NODE + offset);
  }

  /** Returns an endpoint whose port the operating system chooses. */
  String ephemeral(int nodeId) {
    return addresses.get(nodeId) + ":0";
  }

  String archive(int nodeId) {
    return endpoint(nodeId, ARCHIVE);
  }

  String logControl(int nodeId) {
    return endpoint(nodeId, LOG_CONTROL);
  }

  /** Returns the endpoint of a multicast log, which all nodes share. */
  String logGroup() {
    return LOG_GROUP + ":" + base;
  }

  /** Returns the value for {@code ConsensusModule.Context.clusterMembers}. */
  String members() {
    return IntStream.range(0, RaftProcesses.NODES).mapToObj(this::member).collect(joining("|"));
  }

  private String member(int nodeId) {
    return IntStream.of(INGRESS, CONSENSUS, LOG, CATCH_UP, ARCHIVE)
        .mapToObj(offset -> endpoint(nodeId, offset))
        .collect(joining(",", nodeId + ",", ""));
  }

  /** Returns the value for {@code AeronCluster.Context.ingressEndpoints}. */
  String ingress() {
    return IntStream.range(0, RaftProcesses.NODES)
        .mapToObj(id -> id + "=" + endpoint(id, INGRESS))
        .collect(joining(","));
  }
}
