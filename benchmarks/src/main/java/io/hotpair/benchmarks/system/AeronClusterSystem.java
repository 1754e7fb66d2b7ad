package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A three-node Aeron Cluster, configured as in Aeron's samples. Each node is one process with a
 * media driver, archive, consensus module and service container.
 *
 * @param size the operation length, which determines the service
 * @param heartbeatTimeoutMs the leader heartbeat timeout, from which the other timeouts are
 *     derived, or {@link #DEFAULT_TIMEOUT}
 * @param isVariant whether another setup runs in turn, so that the name must show this one
 */
public record AeronClusterSystem(
    int size,
    long heartbeatTimeoutMs,
    AeronClusterTuning tuning,
    int mtuLength,
    CorePlacement cores,
    boolean isVariant)
    implements BenchSystem {
  /** The timeout value that selects Aeron Cluster's default timeouts. */
  public static final long DEFAULT_TIMEOUT = 0;

  /** The shortest leader timeout with which no failover took seconds. */
  public static final String BEST_TIMEOUT_MS = "120";

  @Override
  public String name() {
    String timeout = heartbeatTimeoutMs == DEFAULT_TIMEOUT ? "" : "-" + heartbeatTimeoutMs + "ms";
    String setup = isVariant ? " " + tuning.idle() + "/" + tuning.threads() + "/" + cores : "";
    return "aeron-cluster" + timeout + setup;
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("version", PeerLibraries.clients().version());
    shown.put("processes", "3 nodes, client");
    shown.put("cores", cores.toString());
    shown.put("jvm", PeerJava.options());
    shown.put("service", Workload.service(size).name());
    shown.put("idle strategy", tuning.idle().toString());
    shown.put("threads", tuning.describeThreads());
    shown.put("channels", "udp, log by " + tuning.log());
    shown.put("mtu", Integer.toString(mtuLength));
    shown.put("file sync level", Integer.toString(tuning.fileSyncLevel()));
    shown.put(
        "time-outs",
        heartbeatTimeoutMs == DEFAULT_TIMEOUT
            ? "default: leader heartbeat 10 s, election 1 s"
            : new AeronClusterTimeouts(heartbeatTimeoutMs).toString());
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    Hosts hosts = scratch.hosts();
    List<String> addresses =
        IntStream.range(0, RaftProcesses.NODES).mapToObj(Site::nameOf).map(hosts::address).toList();
    AeronClusterPorts ports = new AeronClusterPorts(addresses, hosts.portBase());
    var setup =
        new PeerClients.Setup(
            addresses, ports.base(), hosts.address(Testbed.CLIENT), scratch.memory(), mtuLength);
    PeerClients clients = PeerLibraries.clients();
    RaftProcesses cluster =
        new RaftProcesses(
            scratch,
            nodeId -> command(nodeId, ports, scratch),
            sink -> clients.connect(setup, sink, null)) {
          @Override
          public LoadTarget connect(LoadTarget.AnswerSink sink, Recipients recipients) {
            return clients.connect(setup, sink, recipients);
          }
        };
    cluster.launch();
    cluster.keepLeaderFromClient();
    return cluster;
  }

  private List<String> command(int nodeId, AeronClusterPorts ports, Scratch scratch) {
    Cores given = scratch.hosts().cores(Site.nameOf(nodeId));
    int busyThreads = tuning.threads().count();
    List<String> command = new ArrayList<>(given.rest(busyThreads).prefix());
    command.addAll(
        PeerJava.command(
            AeronClusterNode.class,
            nodeId,
            ports.base(),
            scratch.directory(),
            scratch.memory(),
            Workload.service(size).name(),
            heartbeatTimeoutMs,
            tuning.idle().name(),
            mtuLength,
            cores.coreOf(nodeId),
            tuning.threads().name(),
            tuning.isFsyncing(),
            String.join(",", ports.addresses()),
            given.busy(busyThreads),
            tuning.log().name()));
    return command;
  }
}
