package io.hotpair.engine.operator.doctor;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Derives all flows of a cluster from the channels that its processes open. */
final class Traffic {
  /** The doctors use the last of the cluster's 100 ports, which no stream can have. */
  static final int DOCTOR_PORT_OFFSET = 99;

  /** Stands for the clients whose addresses are unknown. */
  static final InetAddress ANY_CLIENT = Hosts.resolve("0.0.0.0");

  private final Hosts hosts;
  private final Topology topology;
  private final Channels channels;
  private final Set<Flow> flows = new LinkedHashSet<>();

  private Traffic(Hosts hosts) {
    this.hosts = hosts;
    topology = hosts.topology();
    channels = new Channels(topology);
  }

  static List<Flow> of(Hosts hosts, List<InetAddress> clients) {
    Traffic traffic = new Traffic(hosts);
    if (hosts.topology().mode() != Topology.Mode.IPC) {
      traffic.addServers();
      clients.forEach(traffic::addClient);
    }
    return List.copyOf(traffic.flows);
  }

  /** Returns the flows to one host, including those from any client. */
  static List<Flow> inbound(Setup setup, List<InetAddress> clients) {
    List<InetAddress> all = Stream.concat(clients.stream(), Stream.of(ANY_CLIENT)).toList();
    return of(setup.hosts(), all).stream()
        .filter(flow -> flow.to().equals(setup.address()))
        .toList();
  }

  private void addServers() {
    hosts.servers().forEach(from -> hosts.servers().forEach(to -> addDoctor(from, to)));
    Set<Integer> all = new TreeSet<>(topology.followerIds());
    all.add(Topology.WATCHDOG_ID);
    addStreams(Flow.Purpose.CONTROL, StreamKind.CONTROL, all, all);
    for (StreamKind kind : List.of(StreamKind.RECORDS, StreamKind.CATCH_UP)) {
      addStreams(Flow.Purpose.RECORDS, kind, topology.nodeIds(), topology.followerIds());
    }
    for (InetAddress replica : hosts.replicas().values()) {
      for (int i = 0; i < hosts.watchdogs().size(); i++) {
        int port = topology.watchdogs().get(i).getPort();
        flows.add(new Flow(Flow.Purpose.LIVENESS, replica, hosts.watchdogs().get(i), port));
      }
    }
  }

  private void addStreams(
      Flow.Purpose purpose, StreamKind kind, Set<Integer> senders, Set<Integer> receivers) {
    for (int sender : senders) {
      ChannelSpec publication = channels.publication(kind, sender);
      for (InetAddress from : hosts.ofProcess(sender)) {
        add(purpose, from, publication, receivers, id -> channels.subscriptions(kind, id));
      }
    }
  }

  private void addClient(InetAddress client) {
    for (InetAddress replica : hosts.replicas().values()) {
      addDoctor(client, replica);
      addDoctor(replica, client);
      int port =
          endpoint(channels.answerSubscription(client.getHostAddress(), 0).channel()).getPort();
      flows.add(new Flow(Flow.Purpose.ANSWERS, replica, client, port));
    }
    List<ChannelSpec> publications = new ArrayList<>(List.of(channels.ingressPublication()));
    topology.observerIds().forEach(id -> publications.add(channels.observerPublication(id)));
    IntFunction<List<ChannelSpec>> ingress = id -> List.of(channels.ingressSubscription(id));
    for (ChannelSpec publication : publications) {
      add(Flow.Purpose.INGRESS, client, publication, topology.followerIds(), ingress);
    }
  }

  private void addDoctor(InetAddress from, InetAddress to) {
    flows.add(new Flow(Flow.Purpose.DOCTOR, from, to, topology.portBase() + DOCTOR_PORT_OFFSET));
  }

  private void add(
      Flow.Purpose purpose,
      InetAddress from,
      ChannelSpec publication,
      Set<Integer> receivers,
      IntFunction<List<ChannelSpec>> subscriptions) {
    if (topology.mode() == Topology.Mode.UNICAST) {
      for (String destination : publication.destinations()) {
        InetSocketAddress to = endpoint(destination);
        flows.add(new Flow(purpose, from, to.getAddress(), to.getPort()));
      }
      return;
    }
    InetSocketAddress data = endpoint(publication.channel());
    int ttl = Integer.parseInt(ChannelUri.parse(publication.channel()).get("ttl", "1"));
    for (int id : receivers) {
      if (subscriptions.apply(id).stream()
          .anyMatch(each -> endpoint(each.channel()).equals(data))) {
        for (InetAddress to : hosts.ofProcess(id)) {
          flows.add(new Flow(purpose, from, to, data.getAddress(), data.getPort(), ttl));
          flows.add(new Flow(purpose.status(), to, from, statusGroup(data), data.getPort(), ttl));
        }
      }
    }
  }

  /** Aeron's receivers reply to the next group. The last byte wraps around without a carry. */
  private static InetAddress statusGroup(InetSocketAddress data) {
    String prefix = data.getAddress().getHostAddress().replaceFirst("[0-9]+$", "");
    return Hosts.resolve(prefix + ((data.getAddress().getAddress()[3] + 1) & 0xFF));
  }

  static InetSocketAddress endpoint(String channel) {
    String text = ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME);
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        Hosts.resolve(text.substring(0, colon)), Integer.parseInt(text.substring(colon + 1)));
  }
}
