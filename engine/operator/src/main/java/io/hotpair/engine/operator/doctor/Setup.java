package io.hotpair.engine.operator.doctor;

import io.aeron.driver.media.UdpChannel;
import io.aeron.exceptions.AeronException;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.gateway.Addresses;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.LocalAddresses;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.socket.Offloads;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A settings file, and the role and address that it gives this host. */
record Setup(Settings settings, Hosts hosts, Role role, InetAddress address) {
  enum Role {
    REPLICA,
    WATCHDOG,
    CLIENT
  }

  /** Infers the role from this host's addresses, because a settings file does not state it. */
  static Setup of(Settings settings) {
    Hosts hosts = Hosts.of(Host.of(settings).topology());
    List<InetAddress> local = hosts.servers().stream().filter(Hosts::isLocal).toList();
    if (local.size() < hosts.servers().size()) {
      local.forEach(
          host -> requireReachable(hosts, host, "its entry in the settings or in /etc/hosts"));
    }
    // With hotpair.node.id = hostname, only a replica's host must have an id.
    boolean needsId =
        !settings.get(Setting.NODE_ID).equals("hostname")
            || local.stream().anyMatch(hosts.replicas()::containsValue);
    InetAddress replica = needsId ? hosts.replicas().get(settings.getInt(Setting.NODE_ID)) : null;
    if (replica != null && local.contains(replica)) {
      return new Setup(settings, hosts, Role.REPLICA, replica);
    }
    boolean hasId = needsId && settings.isGiven(Setting.NODE_ID);
    boolean isForReplica = hasId && local.stream().anyMatch(hosts.replicas()::containsValue);
    if (!isForReplica && local.stream().anyMatch(hosts.watchdogs()::contains)) {
      return new Setup(
          settings, hosts, Role.WATCHDOG, hosts.watchdogs().get(WatchdogHosts.own(settings)));
    }
    if (hasId || !local.isEmpty()) {
      String actual = local.isEmpty() ? "not listed" : hosts.name(local.get(0));
      throw settings.refuse(
          Setting.NODE_ID,
          "names no node on this host, which is "
              + actual
              + ". Correct the id or hotpair.nodes. A client's settings need no id.");
    }
    InetAddress address =
        Hosts.resolve(LocalAddresses.forAnswers(hosts.topology(), settings.get(Setting.INTERFACE)));
    requireReachable(hosts, address, "hotpair.interface, or list this host if it is a server");
    if (!Hosts.isLocal(address)) {
      throw settings.refuse(Setting.INTERFACE, "must be an address of this host");
    }
    return new Setup(settings, hosts, Role.CLIENT, address);
  }

  private static void requireReachable(Hosts hosts, InetAddress host, String source) {
    if (host.isLoopbackAddress()) {
      throw new SettingsException(
          "The other hosts cannot reach " + hosts.name(host) + ". Correct " + source + ".");
    }
  }

  Topology topology() {
    return hosts.topology();
  }

  /** A server may share its file with a gateway that listens on another host. */
  boolean hasGateway() {
    return Stream.of(Setting.GATEWAY_USERS, Setting.GATEWAY_LISTEN).anyMatch(settings::isGiven)
        && (role == Role.CLIENT
            || LocalAddresses.isOwn(
                Addresses.parse(settings, Setting.GATEWAY_LISTEN).getHostString()));
  }

  boolean isMulticast() {
    return topology().mode() == Topology.Mode.MULTICAST;
  }

  /** Returns whether a process with these settings sends bursts. */
  boolean sendsBursts() {
    return settings.getBoolean(Setting.UDP_OFFLOADS)
        && !settings.get(Setting.DRIVER).equals("external")
        && Offloads.areLinked();
  }

  int mtu() {
    return TopologySettings.mtuOf(settings);
  }

  Path directory() {
    return Path.of(settings.get(Setting.DIR)).toAbsolutePath();
  }

  boolean isRunning() {
    return !ProcessFile.running(directory()).isEmpty();
  }

  /** Returns the interface, or null if unknown. For multicast, Aeron selects it as for a node. */
  NetworkInterface networkInterface() throws SocketException {
    if (!isMulticast()) {
      return NetworkInterface.getByInetAddress(address);
    }
    NetworkInterface found;
    try {
      found =
          UdpChannel.parse(new Channels(topology()).ingressPublication().channel())
              .localInterface();
    } catch (AeronException e) {
      throw settings.refuse(Setting.INTERFACE, "must name a multicast interface of this host");
    }
    if (found.isLoopback() && !hosts.servers().stream().allMatch(Hosts::isLocal)) {
      throw settings.refuse(
          Setting.INTERFACE, "keeps multicast on this host. Set it to " + address.getHostAddress());
    }
    return found;
  }
}
