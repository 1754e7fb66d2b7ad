package io.hotpair.benchmarks.system;

import io.hotpair.engine.process.FreePorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** A three-node Apache Ratis cluster over gRPC, with one process per node. */
public record RatisSystem(int size) implements BenchSystem {

  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("version", "3.2.0");
    shown.put("processes", "3 nodes, client");
    shown.put("jvm", ChildJava.options());
    shown.put("service", Workload.service(size).name());
    shown.put("rpc", "gRPC on loopback, asynchronous ordered client");
    shown.put("flush", "raft.server.log.unsafe-flush.enabled=true: no waiting for the disk");
    shown.put("time-outs", "default: election 150 to 300 ms");
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    int portBase = FreePorts.findBase();
    String service = Workload.service(size).name();
    IntFunction<List<String>> commands =
        id -> ChildJava.command(RatisNode.class, id, portBase, scratch.directory(), service);
    return new RaftProcesses(scratch, commands, sink -> new RatisTarget(portBase, sink)).launch();
  }
}
