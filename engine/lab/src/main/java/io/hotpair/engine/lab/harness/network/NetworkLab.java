package io.hotpair.engine.lab.harness.network;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * An isolated test network. Each host is a network namespace, and a switch connects the hosts.
 * {@link #close} removes everything. One thread creates and closes the lab, but any thread may
 * change the links.
 */
public final class NetworkLab implements AutoCloseable {
  static final String GROUPS = "224.0.0.0/4";

  private static final String NETWORK = "10.20.26.";
  private static final int FIRST_ADDRESS = 10;
  private static final String BRIDGE = "br0";
  private static final String CABLE = "eth0";
  private static final String UPPER = "lan0";
  private static final long STOP_TIMEOUT_MS = 2_000;

  /**
   * Frames wait in their host's device while the switch's thread waits for a core. With the default
   * of 1,000, a good link loses frames on a busy machine.
   */
  private static final String TAP_QUEUE_FRAMES = "16384";

  private final List<String> hosts;
  private final List<String> namespaces = new ArrayList<>();
  private final List<String> cables = new ArrayList<>();

  /** The device with each host's address: its cable, or a bridge on top of that. */
  private final List<String> devices = new ArrayList<>();

  private final List<TapDevice> taps = new ArrayList<>();
  private VirtualSwitch network;
  private Thread thread;

  private NetworkLab(List<String> hosts) {
    this.hosts = List.copyOf(hosts);
  }

  /**
   * Returns the reason why a test network cannot be created on this machine. Returns an empty
   * result if one can be created.
   */
  public static Optional<String> whyUnavailable() {
    try (NetworkLab lab = create(List.of("probe"), 0)) {
      return lab.hosts.isEmpty() ? Optional.of("there is no host") : Optional.empty();
    } catch (CommandException e) {
      return Optional.of("needs root, ip netns and /dev/net/tun: " + e.getMessage());
    } catch (UnsatisfiedLinkError e) {
      return Optional.of("needs Linux: " + e.getMessage());
    }
  }

  /**
   * Creates a test network with at most 200 hosts. All links start as {@link LinkState#GOOD}. The
   * seed determines the links' random behavior.
   */
  public static NetworkLab create(List<String> hosts, long seed) {
    NetworkLab lab = new NetworkLab(hosts);
    lab.addHosts(lab::addTap);
    lab.network = new VirtualSwitch(lab.taps, seed);
    lab.thread = new Thread(lab.network, "network-lab");
    lab.thread.setDaemon(true);
    lab.thread.start();
    return lab;
  }

  /**
   * Creates a test network whose hosts are connected by a kernel bridge. This is the most realistic
   * way to imitate several hosts on one machine. The links are fast, but do not support fault
   * injection.
   */
  public static NetworkLab bridged(List<String> hosts) {
    NetworkLab lab = new NetworkLab(hosts);
    lab.addHosts(lab::addCable);
    return lab;
  }

  /**
   * Creates a namespace for each host, and configures the device that {@code wiring} creates in
   * that namespace.
   */
  private void addHosts(IntFunction<String> wiring) {
    // A process can have several labs. The name also serves for a device, which allows 15 bytes.
    String prefix = "hp" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + "t";
    try {
      for (int i = 0; i < hosts.size(); i++) {
        String namespace = prefix + i;
        ip("netns", "add", namespace);
        namespaces.add(namespace);
        String device = wiring.apply(i);
        ipIn(i, "addr", "add", addressOf(i) + "/24", "dev", device);
        ipIn(i, "link", "set", "lo", "up");
        cables.add(device);
        devices.add(device);
        bringUp(hosts.get(i));
      }
    } catch (CommandException | UnsatisfiedLinkError e) {
      close();
      throw e;
    }
  }

  /** Sets a host's interface up, and adds the route that the kernel does not add by itself. */
  void bringUp(String host) {
    int index = indexOf(host);
    ipIn(index, "link", "set", devices.get(index), "up");
    ipIn(index, "route", "add", GROUPS, "dev", devices.get(index));
  }

  void takeDown(String host) {
    int index = indexOf(host);
    ipIn(index, "link", "set", devices.get(index), "down");
  }

  /** Deleting a cable would unplug the host for good, so a cable only loses its address. */
  void removeInterface(String host) {
    int index = indexOf(host);
    if (devices.get(index).equals(UPPER)) {
      ipIn(index, "link", "del", UPPER);
    } else {
      ipIn(index, "addr", "flush", "dev", devices.get(index));
    }
  }

  /** Puts the host's address on a new bridge, as ifup does. The bridge takes its cable's MAC. */
  void createInterface(String host) {
    int index = indexOf(host);
    ipIn(index, "link", "add", UPPER, "type", "bridge", "mcast_snooping", "0");
    ipIn(index, "link", "set", cables.get(index), "master", UPPER);
    ipIn(index, "addr", "add", addressOf(index) + "/24", "dev", UPPER);
    devices.set(index, UPPER);
    bringUp(host);
  }

  /** Runs a command in a host's namespace, and throws an exception if the command fails. */
  void runOn(String host, String... command) {
    ip(
        Stream.concat(Stream.of("netns", "exec", namespaces.get(indexOf(host))), Stream.of(command))
            .toArray(String[]::new));
  }

  List<String> hosts() {
    return hosts;
  }

  private void ipIn(int host, String... arguments) {
    ip(
        Stream.concat(Stream.of("-n", namespaces.get(host)), Stream.of(arguments))
            .toArray(String[]::new));
  }

  /** Creates a TAP device that connects a host to the switch in this process. */
  private String addTap(int host) {
    TapDevice tap = TapDevice.create(namespaces.get(host));
    taps.add(tap);
    ip("link", "set", tap.name(), "netns", namespaces.get(host));
    String address = String.format(Locale.ROOT, "02:00:00:00:00:%02x", host);
    ipIn(host, "link", "set", tap.name(), "address", address, "txqueuelen", TAP_QUEUE_FRAMES);
    return tap.name();
  }

  /**
   * Creates a veth pair that connects a host to the bridge. The bridge is in the first host's
   * namespace.
   */
  private String addCable(int host) {
    if (host == 0) {
      ipIn(0, "link", "add", BRIDGE, "type", "bridge", "mcast_snooping", "0");
      ipIn(0, "link", "set", BRIDGE, "up");
    }
    String port = "to-" + host;
    String there = namespaces.get(host);
    ipIn(0, "link", "add", port, "type", "veth", "peer", "name", CABLE, "netns", there);
    ipIn(0, "link", "set", port, "master", BRIDGE, "up");
    return CABLE;
  }

  private static String addressOf(int index) {
    return NETWORK + (FIRST_ADDRESS + index);
  }

  private int indexOf(String host) {
    int index = hosts.indexOf(host);
    if (index < 0) {
      throw new IllegalArgumentException("no host " + host + " among " + hosts);
    }
    return index;
  }

  public String address(String host) {
    return addressOf(indexOf(host));
  }

  /** Returns the arguments to prepend to a command line so that it runs on the given host. */
  public List<String> prefix(String host) {
    return List.of("ip", "netns", "exec", namespaces.get(indexOf(host)));
  }

  /**
   * Permanently moves the calling thread to a host. Sockets that the thread opens afterwards belong
   * to that host. Threads that it starts later inherit the host.
   */
  public void enter(String host) {
    String path = "/run/netns/" + namespaces.get(indexOf(host));
    int descriptor = LibC.opened(path, LibC.CLOSE_ON_EXEC);
    int result = LibC.setns(descriptor, LibC.NEW_NET);
    LibC.close(descriptor);
    if (result < 0) {
      throw new CommandException("cannot enter the namespace " + path);
    }
  }

  /** Sets the state of the link from one host to another. The opposite direction is unchanged. */
  public void link(String from, String to, LinkState state) {
    network.link(indexOf(from), indexOf(to), state);
  }

  /** Sets the state of every link whose source and destination hosts match the predicate. */
  public void links(BiPredicate<String, String> isMeant, LinkState state) {
    for (String from : hosts) {
      for (String to : hosts) {
        if (!from.equals(to) && isMeant.test(from, to)) {
          link(from, to, state);
        }
      }
    }
  }

  public void heal() {
    links((from, to) -> true, LinkState.GOOD);
  }

  @Override
  public synchronized void close() {
    // An interrupt (Ctrl-C) must not abort the cleanup.
    boolean isInterrupted = Thread.interrupted();
    if (thread != null) {
      network.stop();
      try {
        thread.join(STOP_TIMEOUT_MS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      thread = null;
    }
    taps.forEach(TapDevice::close);
    taps.clear();
    for (String namespace : namespaces) {
      try {
        ip("netns", "del", namespace);
      } catch (CommandException e) {
        System.err.println("hotpair: " + e.getMessage());
      }
    }
    namespaces.clear();
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs iproute2's {@code ip} command. On failure, throws an exception that contains the command's
   * output.
   */
  private static void ip(String... arguments) {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.waitFor() != 0) {
        throw new CommandException(String.join(" ", command) + " failed: " + output);
      }
    } catch (IOException e) {
      throw new CommandException("ip (of iproute2) cannot be run: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException(String.join(" ", command) + " was interrupted");
    }
  }
}
