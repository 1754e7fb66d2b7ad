package io.hotpair.benchmarks.rig;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.operator.inspect.DiskUsage;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Resource usage as reported by Linux.
 *
 * <p>CPU time is user plus system time. The nodes' CPU time includes the watchdog, and the client
 * is the current process. Resident memory includes shared memory. Disk usage is the space allocated
 * in one directory. Loopback bytes, interrupts and context switches are totals for the machine. The
 * machine's CPU time also includes the kernel's threads, which write to the disk.
 */
public record ResourceUse(
    long nodesCpuMs,
    long clientCpuMs,
    long machineCpuMs,
    long residentKb,
    long largestResidentKb,
    long wireBytes,
    long diskBytes,
    long interrupts,
    long contextSwitches) {
  private static final Path PROC = Path.of("/proc");
  private static final long MS_PER_TICK = 10;
  private static final double OPERATIONS = 100_000.0;
  private static final double KB_PER_MB = 1024.0;

  /** Reads the cumulative usage of running processes and their directory. */
  public static ResourceUse read(List<ChildProcess> processes, Path directory) {
    try {
      long cpuMs = 0;
      long residentKb = 0;
      long largest = 0;
      for (ChildProcess child : processes) {
        cpuMs += cpuMs(Files.readString(PROC.resolve(child.pid() + "/stat")));
        long resident = number(Files.readAllLines(PROC.resolve(child.pid() + "/status")), "VmRSS:");
        residentKb += resident;
        largest = Math.max(largest, resident);
      }
      List<String> machine = Files.readAllLines(PROC.resolve("stat"));
      return new ResourceUse(
          cpuMs,
          cpuMs(Files.readString(PROC.resolve("self/stat"))),
          busyMs(machine.get(0)),
          residentKb,
          largest,
          number(Files.readAllLines(PROC.resolve("net/dev")), "lo:"),
          DiskUsage.realBytes(directory),
          number(machine, "intr"),
          number(machine, "ctxt"));
    } catch (IOException e) {
      throw new CommandException(
          "resources cannot be read: " + e.getMessage() + "; this needs Linux's /proc", e);
    }
  }

  /**
   * Returns the usage since an earlier reading, keyed by name and unit. All values except memory
   * are normalized by the number of operations.
   */
  Map<String, Double> costSince(ResourceUse before, long operations) {
    double units = operations / OPERATIONS;
    Map<String, Double> figures = new LinkedHashMap<>();
    double nodes = (nodesCpuMs - before.nodesCpuMs) / units;
    double client = (clientCpuMs - before.clientCpuMs) / units;
    figures.put("nodes CPU ms/100k", nodes);
    figures.put("client CPU ms/100k", client);
    figures.put("all CPU ms/100k", nodes + client);
    figures.put("machine CPU ms/100k", (machineCpuMs - before.machineCpuMs) / units);
    figures.put("nodes RSS MiB", residentKb / KB_PER_MB);
    figures.put("largest RSS MiB", largestResidentKb / KB_PER_MB);
    figures.put("wire bytes/op", (wireBytes - before.wireBytes) / (double) operations);
    figures.put("disk bytes/op", (diskBytes - before.diskBytes) / (double) operations);
    figures.put("interrupts/op", (interrupts - before.interrupts) / (double) operations);
    figures.put(
        "context switches/op", (contextSwitches - before.contextSwitches) / (double) operations);
    return figures;
  }

  /** Returns the nodes' usage during an idle period since an earlier reading. */
  Map<String, Double> idleSince(ResourceUse before, long periodNs) {
    long cpuNs = TimeUnit.MILLISECONDS.toNanos(nodesCpuMs - before.nodesCpuMs);
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("idle CPU % of a core", 100.0 * cpuNs / periodNs);
    figures.put("nodes RSS MiB", residentKb / KB_PER_MB);
    return figures;
  }

  /** Parses the user plus system time from the content of /proc/PID/stat. */
  static long cpuMs(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MS_PER_TICK;
  }

  /** Parses the time for which the cores were busy from the first line of /proc/stat. */
  static long busyMs(String line) {
    String[] fields = line.split("\\s+", -1);
    // user, nice, system, irq and softirq
    return IntStream.of(1, 2, 3, 6, 7).mapToLong(at -> Long.parseLong(fields[at])).sum()
        * MS_PER_TICK;
  }

  /** Returns the first number on the line that starts with the given label. */
  static long number(List<String> lines, String label) {
    for (String line : lines) {
      String text = line.strip();
      if (text.startsWith(label)) {
        return Long.parseLong(text.substring(label.length()).strip().split("\\s+")[0]);
      }
    }
    throw new CommandException("/proc has no line '" + label + "'");
  }
}
