package io.hotpair.benchmarks.system;

import io.hotpair.engine.harness.load.LoadTarget;
import io.hotpair.engine.process.FreePorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * A three-node Aeron Cluster, configured as in Aeron's samples. Each node is one process with a
 * media driver, archive, consensus module and service container.
 *
 * @param size the operation length, which determines the service
 * @param heartbeatTimeoutMs the leader heartbeat timeout, from which the other timeouts are
 *     derived, or {@link #DEFAULT_TIMEOUT}
 * @param idle the idle strategy: yield or backoff
 */
public record AeronClusterSystem(
    int size, long heartbeatTimeoutMs, String idle, int mtuLength, CorePlacement cores)
    implements BenchSystem {
  /** The timeout value that selects Aeron Cluster's default timeouts. */
  public static final long DEFAULT_TIMEOUT = 0;

  @Override
  public String name() {
    return heartbeatTimeoutMs == DEFAULT_TIMEOUT
        ? "aeron-cluster"
        : "aeron-cluster-" + heartbeatTimeoutMs + "ms";
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put(
        "version", io.aeron.cluster.ConsensusModule.class.getPackage().getImplementationVersion());
    shown.put("processes", "3 nodes, client");
    shown.put("cores", cores.toString());
    shown.put("jvm", ChildJava.options());
    shown.put("service", Workload.service(size).name());
    shown.put("idle strategy", idle);
    shown.put(
        "threads", "driver SHARED, archive SHARED, consensus module, service; client INVOKER");
    shown.put("channels", "udp on loopback, log by multi-destination-cast");
    shown.put("mtu", Integer.toString(mtuLength));
    shown.put("file sync level", "0");
    shown.put(
        "time-outs",
        heartbeatTimeoutMs == DEFAULT_TIMEOUT
            ? "default: leader heartbeat 10 s, election 1 s"
            : new AeronClusterTimeouts(heartbeatTimeoutMs).toString());
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    AeronClusterPorts ports = new AeronClusterPorts(FreePorts.findBase());
    IntFunction<List<String>> commands =
        nodeId ->
            ChildJava.command(
                AeronClusterNode.class,
                nodeId,
                ports.base(),
                scratch.directory(),
                scratch.memory(),
                Workload.service(size).name(),
                heartbeatTimeoutMs,
                idle,
                mtuLength,
                cores.coreOf(nodeId));
    Function<LoadTarget.AnswerSink, LoadTarget> connector =
        sink -> new AeronClusterTarget(ports, scratch.memory(), idle, mtuLength, sink);
    return new RaftProcesses(scratch, commands, connector).launch();
  }
}
