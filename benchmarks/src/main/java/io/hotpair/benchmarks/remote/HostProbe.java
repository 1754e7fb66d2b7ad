package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.system.Cores;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Describes the host on which this agent runs. */
final class HostProbe {
  private static final Path CPUS = Path.of("/sys/devices/system/cpu");

  /** The position of the server's address in {@code SSH_CONNECTION}. */
  private static final int SERVER_ADDRESS = 2;

  private HostProbe() {}

  static HostFacts describe(NamedHost named, String role) throws IOException {
    InetAddress address = addressOf(named);
    NetworkInterface device = NetworkInterface.getByInetAddress(address);
    if (device == null || !(address instanceof Inet4Address)) {
      throw new CommandException(
          address.getHostAddress()
              + " is not an IPv4 address of "
              + named.name()
              + ". Give each host's --address");
    }
    List<Integer> cores = named.cores().numbers();
    return new HostFacts(
        named.name(),
        role,
        address.getHostAddress(),
        cores,
        machine(),
        read(Path.of("/proc/sys/kernel/random/boot_id")),
        read(Path.of("/proc/cpuinfo")).contains(" hypervisor"),
        describe(device),
        read(CPUS.resolve("isolated")),
        cores.stream()
            .map(core -> read(CPUS.resolve("cpu" + core + "/cpufreq/scaling_governor")))
            .filter(governor -> !governor.isEmpty())
            .distinct()
            .toList(),
        read(Path.of("/sys/devices/system/clocksource/clocksource0/current_clocksource")),
        ProcessFile.running().size());
  }

  private static InetAddress addressOf(NamedHost named) {
    String[] connection = System.getenv().getOrDefault("SSH_CONNECTION", "").split(" ", -1);
    if (named.address().isEmpty() && connection.length <= SERVER_ADDRESS) {
      throw new CommandException(
          "sshd does not show the address of " + named.name() + ". Give each host's --address");
    }
    try {
      return InetAddress.getByName(
          named.address().isEmpty() ? connection[SERVER_ADDRESS] : named.address());
    } catch (UnknownHostException e) {
      throw new CommandException(
          named.name() + " cannot resolve '" + named.address() + "'. Correct --address", e);
    }
  }

  /** Counts all of the host's cores, although this JVM may use only some of them. */
  private static Machine machine() {
    Machine own = Machine.here();
    String online = read(CPUS.resolve("online"));
    int cores = online.isEmpty() ? own.cores() : Cores.parse(online).count();
    return new Machine(
        own.processor(), cores, own.memoryMb(), own.system(), own.jvm(), own.time(), own.load1());
  }

  private static String describe(NetworkInterface device) throws IOException {
    String speed = read(Path.of("/sys/class/net", device.getName(), "speed"));
    return device.getName()
        + ", MTU "
        + device.getMTU()
        + (speed.matches("[0-9]+") ? ", " + speed + " Mbit/s" : "");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException notOnThisKernel) {
      return "";
    }
  }
}
