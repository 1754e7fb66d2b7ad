package io.hotpair.benchmarks.rig;

import io.hotpair.engine.harness.ChildProcess;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.tools.DiskUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What some processes have used, by Linux's own accounts: user and system time of the nodes, with
 * the watchdog, and of this process, which is the client; the nodes' resident memory, shared memory
 * included; what is allocated on disk in a directory. Bytes over the loopback interface, interrupts
 * and context switches are those of the whole machine.
 */
public record ResourceUse(
    long nodesCpuMs,
    long clientCpuMs,
    long residentKb,
    long largestResidentKb,
    long wireBytes,
    long diskBytes,
    long interrupts,
    long contextSwitches) {
  private static final Path PROC = Path.of("/proc");
  private static final long MS_PER_TICK = 10;

  /** What processes that run, and their directory, have used until now. */
  public static ResourceUse read(List<ChildProcess> processes, Path directory) {
    try {
      long cpuMs = 0;
      long residentKb = 0;
      long largest = 0;
      for (ChildProcess child : processes) {
        cpuMs += cpuMs(Files.readString(PROC.resolve(child.pid() + "/stat")));
        long resident =
            number(Files.readAllLines(PROC.resolve(child.pid() + "/status")), "VmRSS:", 0);
        residentKb += resident;
        largest = Math.max(largest, resident);
      }
      List<String> machine = Files.readAllLines(PROC.resolve("stat"));
      return new ResourceUse(
          cpuMs,
          cpuMs(Files.readString(PROC.resolve("self/stat"))),
          residentKb,
          largest,
          number(Files.readAllLines(PROC.resolve("net/dev")), "lo:", 0),
          DiskUsage.realBytes(directory),
          number(machine, "intr", 0),
          number(machine, "ctxt", 0));
    } catch (IOException e) {
      throw new CommandException(
          "resources cannot be read: " + e.getMessage() + "; this needs Linux's /proc", e);
    }
  }

  /** User and system time out of a line of /proc/PID/stat. */
  static long cpuMs(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MS_PER_TICK;
  }

  /** A number in the line that begins with a label. */
  static long number(List<String> lines, String label, int index) {
    for (String line : lines) {
      String text = line.strip();
      if (text.startsWith(label)) {
        return Long.parseLong(text.substring(label.length()).strip().split("\\s+")[index]);
      }
    }
    throw new CommandException("/proc has no line '" + label + "'");
  }
}
