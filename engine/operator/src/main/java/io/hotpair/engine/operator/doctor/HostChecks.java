package io.hotpair.engine.operator.doctor;

import io.aeron.logbuffer.FrameDescriptor;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.host.NativeAccess;
import io.hotpair.engine.internal.host.PortRange;
import io.hotpair.engine.internal.status.UnsafeFileSystems;
import io.hotpair.journal.directory.DiskLayout;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.SocketLimits;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.memory.MemoryLimit;
import io.hotpair.transport.socket.Offloads;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The checks that need no other host. They leave no files behind. */
record HostChecks(Setup setup, Kernel kernel) {
  static final String OFFLOADS = "UDP offloads";
  private static final int MIN_UNICAST_SEND_BUFFER = 1 << 20;

  /** What a process needs before its service has any state. */
  private static final long JVM_BYTES = 96L << 20;

  private static final int FSYNCS = 9;
  private static final int PAGE = 4096;
  private static final long SLOW_FSYNC_NS = TimeUnit.MILLISECONDS.toNanos(10);

  List<Finding> run() throws IOException {
    Finding nativeAccess = nativeAccess(); // only the first attempt to load JNA gives the cause
    List<Finding> findings = new ArrayList<>();
    if (setup.topology().mode() != Topology.Mode.IPC) {
      findings.add(networkInterface());
      findings.add(
          socketBuffers(SocketLimits.maxReceiveBufferLength(), SocketLimits.maxSendBufferLength()));
      findings.add(portRange());
      findings.add(offloads());
    }
    findings.add(sharedMemory());
    findings.add(memoryLimit());
    if (setup.role() != Setup.Role.CLIENT) {
      Path disk = existing(setup.directory());
      findings.addAll(
          List.of(
              nativeAccess,
              fileSystem("file system", disk, setup.role() == Setup.Role.REPLICA),
              fsync(disk),
              cpuQuota()));
      findings.addAll(layout());
    }
    return findings;
  }

  private Finding networkInterface() throws IOException {
    NetworkInterface device = setup.networkInterface();
    if (device == null) {
      return Finding.skip("interface", "No interface lists this host's address.");
    }
    if (!device.isUp()) {
      return Finding.fail(
          "interface", device.getName() + " is down. Check its cable and 'ip link'.");
    }
    int headers = setup.address() instanceof Inet6Address ? 48 : 28;
    int fitting = (device.getMTU() - headers) & -FrameDescriptor.FRAME_ALIGNMENT;
    String text = device.getName() + " has an MTU of " + device.getMTU() + " bytes.";
    return setup.mtu() <= fitting
        ? Finding.ok("interface", text)
        : Finding.warn(
            "interface", text + " Datagrams are fragmented. Set hotpair.mtu = " + fitting + ".");
  }

  Finding socketBuffers(int receive, int send) {
    int wanted = DriverSettings.SOCKET_BUFFER_LENGTH;
    String text = "The limits are " + (receive >> 10) + " KiB in and " + (send >> 10) + " KiB out.";
    if (Math.min(receive, send) >= wanted) {
      return Finding.ok("socket buffers", text);
    }
    text +=
        send < MIN_UNICAST_SEND_BUFFER && !setup.isMulticast()
            ? " Datagrams that wait for a dead host's ARP reply can block those to the other hosts."
            : " Bursts can be dropped.";
    text += " Run: sysctl -w" + (receive < wanted ? " net.core.rmem_max=" + wanted : "");
    return Finding.warn(
        "socket buffers", text + (send < wanted ? " net.core.wmem_max=" + wanted : ""));
  }

  private Finding offloads() throws IOException {
    if (!setup.settings().getBoolean(Setting.UDP_OFFLOADS)) {
      return Finding.skip(OFFLOADS, "hotpair.udp.offloads turns them off.");
    }
    return setup.settings().get(Setting.DRIVER).equals("external")
        ? Finding.warn(
            OFFLOADS,
            "An external media driver does not use them. A busy cluster needs more CPU time.")
        : offloads(Offloads.test(setup.mtu()));
  }

  static Finding offloads(Offloads.Result result) {
    String impact = " A busy cluster needs more CPU time.";
    return switch (result) {
      case WORKING ->
          Finding.ok(OFFLOADS, "On loopback, the kernel sends and receives bursts in one call.");
      case NO_SYSTEM_CALLS ->
          Finding.warn(
              OFFLOADS,
              "They are off." + impact + " They need 64-bit Linux, and JNA's native library.");
      case NO_SEGMENTATION ->
          Finding.warn(
              OFFLOADS,
              "The kernel, or a preloaded library such as OpenOnload, refuses bursts."
                  + impact
                  + " They need Linux 5.0 or later.");
      case NO_COALESCING ->
          Finding.warn(
              OFFLOADS,
              "On loopback, the kernel delivers one datagram per call."
                  + impact
                  + " Use Linux 5.0 or later, and check that 'ethtool -k lo' shows tx-udp-segmentation as on.");
    };
  }

  private Finding portRange() {
    PortRange ephemeral = kernel.ephemeralPorts();
    int first = setup.topology().portBase();
    String range = " the ephemeral ports " + ephemeral;
    return first + Traffic.DOCTOR_PORT_OFFSET < ephemeral.first() || first > ephemeral.last()
        ? Finding.ok("port range", "The cluster's ports are outside" + range + ".")
        : Finding.warn(
            "port range",
            "The cluster's ports overlap"
                + range
                + ", which any program can take. Change hotpair.port.base.");
  }

  private Finding sharedMemory() {
    String check = "shared memory";
    Path directory = driverDirectory();
    if (setup.isRunning()) {
      return Finding.skip(check, "The running process monitors " + directory + " itself.");
    }
    if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
      return Finding.fail(
          check, directory + " is not a writable directory. Set hotpair.aeron.dir.");
    }
    Optional<String> inodes = Shortage.ofInodes(directory);
    if (inodes.isPresent()) {
      return Finding.fail(check, inodes.get() + ".");
    }
    List<Throwable> shortages = new ArrayList<>();
    try {
      bufferNeed().check(directory, shortages::add);
    } catch (TransportException e) {
      return Finding.fail(check, e.getMessage());
    }
    return shortages.isEmpty()
        ? Finding.ok(check, freeSpace(directory))
        : Finding.warn(check, shortages.get(0).getMessage());
  }

  private Path driverDirectory() {
    String given = setup.settings().get(Setting.AERON_DIR);
    return existing(given.isEmpty() ? MediaDriverContext.defaultBaseDirectory() : Path.of(given));
  }

  private BufferNeed bufferNeed() {
    return switch (setup.role()) {
      case REPLICA -> BufferNeed.ofNode(setup.topology());
      case WATCHDOG -> BufferNeed.ofWatchdog(setup.topology());
      case CLIENT -> BufferNeed.ofClient(setup.topology());
    };
  }

  Finding memoryLimit() {
    String check = "memory limit";
    OptionalLong limit = MemoryLimit.of(kernel.root()).bytes();
    if (limit.isEmpty()) {
      return Finding.ok(check, "The doctor's cgroup has none.");
    }
    boolean countsBuffers = MemoryLimit.countsFilesIn(driverDirectory());
    long needed = JVM_BYTES + (countsBuffers ? bufferNeed().bytes() : 0);
    long left = limit.getAsLong() - needed;
    String text =
        "The limit is "
            + (limit.getAsLong() >> 20)
            + " MiB. The JVM and its shared memory need at least "
            + (needed >> 20)
            + " MiB.";
    if (left < 0) {
      return Finding.fail(check, text + " The kernel would kill the process. Raise the limit.");
    }
    // The heap may take half of the limit.
    return setup.role() == Setup.Role.REPLICA && countsBuffers && left < limit.getAsLong() / 2
        ? Finding.warn(
            check,
            text
                + " The heap and the clients share the rest, so a node soon refuses clients. Raise the limit.")
        : Finding.ok(check, text);
  }

  private static Finding nativeAccess() {
    try {
      NativeAccess.require();
      return Finding.ok("native library", "JNA loads.");
    } catch (NativeAccess.UnavailableException e) {
      return Finding.fail("native library", e.getMessage());
    }
  }

  /** Reports the subdirectories that are elsewhere, and checks their disks too. */
  private List<Finding> layout() {
    List<Path> separate = DiskLayout.separate(setup.directory());
    if (separate.isEmpty()) {
      return List.of(Finding.ok("layout", "No subdirectory of hotpair.dir is on another disk."));
    }
    List<Finding> findings =
        new ArrayList<>(List.of(Finding.warn("layout", DiskLayout.describe(separate))));
    List<Path> logs = DiskLayout.ofLogs(setup.directory());
    for (Path each : separate) {
      String check = "disk of " + setup.directory().relativize(each);
      findings.add(
          Files.exists(each)
              ? fileSystem(check, each, logs.contains(each))
              : Finding.fail(check, "The link leads nowhere. Mount its disk."));
    }
    return findings;
  }

  /** Intake pauses only for the disks that hold a node's logs. */
  private Finding fileSystem(String check, Path disk, boolean hasLogs) {
    String type;
    try {
      type = Files.getFileStore(disk).type();
    } catch (IOException e) {
      type = "unknown"; // Some containers hide their mount table.
    }
    Optional<String> unsafe = UnsafeFileSystems.warning(disk, type);
    if (unsafe.isPresent()) {
      return Finding.fail(check, unsafe.get());
    }
    String text = freeSpace(disk) + " Its file system is " + type + ".";
    Optional<String> inodes = Shortage.ofInodes(disk);
    if (inodes.isPresent()) {
      return Finding.fail(check, text + " " + inodes.get() + ".");
    }
    long needed =
        Math.max(
            setup.settings().getLong(Setting.DISK_LOW_BYTES),
            ChronicleJournal.Context.DEFAULT_MIN_FREE_BYTES);
    if (hasLogs && disk.toFile().getUsableSpace() < needed) {
      return Finding.fail(
          check, text + " A node needs " + (needed >> 20) + " MiB to serve. Free disk space.");
    }
    return type.equals("overlay")
        ? Finding.warn(
            check, text + " A restart can ERASE it. Move hotpair.dir to a disk or a volume.")
        : Finding.ok(check, text);
  }

  private Finding fsync(Path disk) {
    if (setup.isRunning()) {
      return Finding.skip("fsync", "A measurement could delay the running process.");
    }
    if (!disk.equals(setup.directory()) && Files.isDirectory(disk) && !Files.isWritable(disk)) {
      // This is no failure, because systemd creates the directory when the unit starts.
      return Finding.warn(
          "fsync", "This user cannot create " + setup.directory() + ". Create it as root.");
    }
    long[] times = new long[FSYNCS];
    Path path = disk.resolve(".hotpair-doctor-" + UUID.randomUUID());
    try (FileChannel file =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      for (int i = 0; i < FSYNCS; i++) {
        long startNs = System.nanoTime();
        file.write(ByteBuffer.allocate(PAGE), 0);
        file.force(false);
        times[i] = System.nanoTime() - startNs;
      }
    } catch (IOException e) {
      String shortage = Shortage.explain(disk, e);
      String remedy = shortage.isEmpty() ? ". Make hotpair.dir a writable directory" : shortage;
      return Finding.fail("fsync", "Writing failed: " + e + remedy + ".");
    }
    Arrays.sort(times);
    return fsync(times[FSYNCS / 2]);
  }

  static Finding fsync(long medianNs) {
    String text = "The median is " + Finding.millis(medianNs) + ".";
    return medianNs < SLOW_FSYNC_NS
        ? Finding.ok("fsync", text)
        : Finding.warn(
            "fsync", text + " Failovers and fsynced commits wait for it. Use a faster disk.");
  }

  Finding cpuQuota() {
    OptionalDouble cores = kernel.cpuQuota();
    return cores.isEmpty()
        ? Finding.ok("CPU quota", "This cgroup has no quota.")
        : Finding.warn(
            "CPU quota",
            "This cgroup is limited to "
                + (float) cores.getAsDouble()
                + " cores. A throttled process misses heartbeats, which causes failovers."
                + " Replace the quota with a cpuset.");
  }

  private static String freeSpace(Path directory) {
    return directory + " has " + (directory.toFile().getUsableSpace() >> 20) + " MiB free.";
  }

  static Path existing(Path path) {
    return Files.exists(path) ? path : existing(path.toAbsolutePath().getParent());
  }
}
