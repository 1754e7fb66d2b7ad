package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.transport.channel.Topology;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The resolved addresses of a cluster. Processes with the same address share one doctor. */
record Hosts(Topology topology, Map<Integer, InetAddress> replicas, List<InetAddress> watchdogs) {
  static Hosts of(Topology topology) {
    Map<Integer, InetAddress> replicas = new TreeMap<>();
    topology.followerIds().forEach(id -> replicas.put(id, resolve(topology.host(id))));
    return new Hosts(
        topology,
        replicas,
        topology.watchdogs().stream().map(each -> resolve(each.getHostString())).toList());
  }

  static InetAddress resolve(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new SettingsException(
          "Host " + host + " cannot be resolved. Correct its name, or give its address.");
    }
  }

  static boolean isLocal(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  /** Returns the hosts of all watchdogs, nodes and observers. */
  List<InetAddress> servers() {
    return Stream.concat(watchdogs.stream(), replicas.values().stream()).distinct().toList();
  }

  List<InetAddress> ofProcess(int id) {
    return id == Topology.WATCHDOG_ID ? watchdogs : List.of(replicas.get(id));
  }

  boolean hasNode(InetAddress host) {
    return topology.nodeIds().stream().map(replicas::get).anyMatch(host::equals);
  }

  /** Returns whether the hosts are servers, and no site has them all. */
  boolean areInTwoSites(Sites sites, List<InetAddress> ends) {
    return sites.exist()
        && sites.all().stream().noneMatch(site -> hostsOf(site).containsAll(ends))
        && sites.all().stream().allMatch(site -> ends.stream().anyMatch(hostsOf(site)::contains));
  }

  private List<InetAddress> hostsOf(Site site) {
    return Stream.concat(
            replicas.keySet().stream().filter(site::has).map(replicas::get),
            IntStream.range(0, watchdogs.size())
                .filter(number -> site.has(ProcessIds.watchdog(number)))
                .mapToObj(watchdogs::get))
        .toList();
  }

  String name(InetAddress host) {
    StringJoiner roles = new StringJoiner(", ").setEmptyValue("client");
    for (int id : topology.followerIds()) {
      if (replicas.get(id).equals(host)) {
        roles.add((topology.nodeIds().contains(id) ? "node " : "observer ") + id);
      }
    }
    if (watchdogs.contains(host)) {
      roles.add("watchdog");
    }
    return host.getHostAddress() + " (" + roles + ")";
  }
}
