package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.internal.host.PortRange;
import io.hotpair.transport.memory.Cgroups;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Reads the kernel's limits and socket tables. A file that is hidden counts as empty. */
record Kernel(Path root) {
  private static final PortRange DEFAULT_EPHEMERAL = new PortRange(32_768, 60_999);
  private static final String TCP_LISTEN = "0A";

  PortRange ephemeralPorts() {
    String[] ends = words(root.resolve("proc/sys/net/ipv4/ip_local_port_range"));
    return ends.length == 2
        ? new PortRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]))
        : DEFAULT_EPHEMERAL;
  }

  /** Returns the lowest CPU quota of this process's cgroup and its ancestors, in cores. */
  OptionalDouble cpuQuota() {
    DoubleStream.Builder quotas = DoubleStream.builder();
    for (Path group : Cgroups.directories(root)) {
      // Version 2 of cgroups has both numbers in one file, and version 1 has two files.
      String[] limit =
          words(
              group.resolve("cpu.max"),
              group.resolve("cpu.cfs_quota_us"),
              group.resolve("cpu.cfs_period_us"));
      if (limit.length == 2 && limit[0].matches("[0-9]+")) {
        quotas.add(Double.parseDouble(limit[0]) / Double.parseDouble(limit[1]));
      }
    }
    return quotas.build().min();
  }

  /** Looks a port up. A trial bind could take the port from a process that is reopening it. */
  boolean isBound(Flow flow) {
    ByteBuffer address = ByteBuffer.wrap(flow.destination().getAddress().getAddress());
    StringBuilder hex = new StringBuilder();
    while (address.order(ByteOrder.nativeOrder()).hasRemaining()) {
      hex.append(HexFormat.of().toHexDigits(address.getInt()));
    }
    String local = "(?i)(0+|.*" + hex + "):" + HexFormat.of().toHexDigits((short) flow.port());
    // Linux 3.17 added thread-self.
    String self = Files.exists(root.resolve("proc/thread-self")) ? "thread-self" : "self";
    String table = "proc/" + self + "/net/" + (flow.isTcp() ? "tcp" : "udp");
    return Stream.of(table, table + "6")
        .flatMap(name -> Cgroups.lines(root.resolve(name)).stream())
        .map(line -> line.strip().split("\\s+"))
        .anyMatch(row -> (!flow.isTcp() || row[3].equals(TCP_LISTEN)) && row[1].matches(local));
  }

  private static String[] words(Path... files) {
    return String.join(" ", Stream.of(files).flatMap(file -> Cgroups.lines(file).stream()).toList())
        .split("\\s+");
  }
}
