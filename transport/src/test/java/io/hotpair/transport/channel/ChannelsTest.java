package io.hotpair.transport.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ChannelUri;
import io.hotpair.transport.TransportException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelsTest {
  private static final int PORTS = 100;
  private static final int LONGEST_DATAGRAM = 65_504;

  @ParameterizedTest
  @EnumSource
  void shouldUseTheTopologysMtu(Topology.Mode mode) {
    Channels channels =
        new Channels(
            Topology.builder(mode)
                .node(0, "127.0.0.1")
                .node(1, "127.0.0.1")
                .mtuLength(8192)
                .build());
    String client = mode == Topology.Mode.IPC ? "aeron:ipc" : "aeron:udp?endpoint=127.0.0.1:40000";
    List<ChannelSpec> sent = new ArrayList<>();
    sent.add(channels.ingressPublication());
    sent.add(channels.answerPublication(client, 5));
    for (StreamKind kind : List.of(StreamKind.CONTROL, StreamKind.RECORDS, StreamKind.CATCH_UP)) {
      sent.add(channels.publication(kind, 0));
    }
    for (ChannelSpec spec : sent) {
      assertEquals("8192", ChannelUri.parse(spec.channel()).get("mtu"), spec.purpose());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-32, 480, 1500, 65_536})
  void shouldRefuseADatagramLengthThatAeronCannotUse(int length) {
    TopologyBuilder builder =
        Topology.builder(Topology.Mode.UNICAST).node(0, "127.0.0.1").mtuLength(length);
    assertEquals(
        "mtu " + length + " must be a multiple of 32 from 512 to 65504",
        assertThrows(TransportException.class, builder::build).getMessage());
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  void shouldKeepRecordsOffTheWatchdogsPorts(Topology.Mode mode) {
    Channels channels = new Channels(topology(mode, 0, 1, 2));
    Set<String> heard = new HashSet<>();
    channels
        .subscriptions(StreamKind.CONTROL, Topology.WATCHDOG_ID)
        .forEach(spec -> heard.add(endpoint(spec.channel())));
    for (int node = 0; node < 3; node++) {
      for (StreamKind kind : List.of(StreamKind.RECORDS, StreamKind.CATCH_UP)) {
        ChannelSpec sent = channels.publication(kind, node);
        Stream.concat(Stream.of(sent.channel()), sent.destinations().stream())
            .map(ChannelsTest::endpoint)
            .forEach(to -> assertTrue(!heard.contains(to), kind + " goes to " + to));
      }
    }
  }

  /** Otherwise the receiving driver would refuse the stream. */
  @ParameterizedTest
  @ValueSource(
      ints = {
        DriverSettings.FOLLOWER_TERM_LENGTH,
        DriverSettings.ANSWER_TERM_LENGTH,
        DriverSettings.CONTROL_TERM_LENGTH
      })
  void shouldHaveTermsWhoseHalfTakesTheLongestDatagram(int termLength) {
    assertTrue(termLength / 2 >= LONGEST_DATAGRAM);
  }

  @ParameterizedTest
  @CsvSource({
    "239.192.71.1, 32",
    "239.195.255.1, 32",
    "239.196.0.1, ",
    "239.191.0.1, ",
    Topology.DEFAULT_GROUP + ", "
  })
  void shouldRouteOrganizationLocalGroups(String group, String ttl) {
    Channels channels =
        new Channels(
            Topology.builder(Topology.Mode.MULTICAST)
                .node(0, "127.0.0.1")
                .node(1, "127.0.0.1")
                .observer(2, "127.0.0.1")
                .group(group)
                .build());
    List<ChannelSpec> all = new ArrayList<>();
    all.add(channels.ingressPublication());
    all.add(channels.ingressSubscription(0));
    all.add(channels.observerPublication(2));
    for (StreamKind kind : List.of(StreamKind.CONTROL, StreamKind.RECORDS, StreamKind.CATCH_UP)) {
      all.add(channels.publication(kind, 0));
      all.addAll(channels.subscriptions(kind, 0)); // receivers also send to the group
    }
    for (ChannelSpec spec : all) {
      assertEquals(ttl, ChannelUri.parse(spec.channel()).get("ttl"), spec.purpose());
    }
  }

  @Test
  void shouldSubscribeWhereRecordsArePublished() {
    Channels channels = new Channels(topology(Topology.Mode.MULTICAST, 0, 1));
    List<ChannelSpec> heard = channels.subscriptions(StreamKind.RECORDS, 0);
    assertEquals(1, heard.size());
    assertEquals(
        endpoint(channels.publication(StreamKind.RECORDS, 1).channel()),
        endpoint(heard.get(0).channel()));
  }

  @Test
  void shouldGiveEachMulticastFeedAPortOfItsOwnWithinAHundred() {
    Topology topology = topology(Topology.Mode.MULTICAST, 0, Topology.MAX_NODE_ID);
    List<Integer> ports = new ArrayList<>();
    for (int node = 0; node <= Topology.MAX_NODE_ID; node++) {
      ports.add(topology.feedPort(node));
      ports.add(topology.recordPort(node));
    }
    ports.add(topology.feedPort(Topology.WATCHDOG_ID));
    ports.add(topology.ingressPort(0));
    assertEquals(ports.size(), new HashSet<>(ports).size(), ports.toString());
    for (int port : ports) {
      assertTrue(port >= topology.portBase() && port < topology.portBase() + PORTS, "" + port);
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  void shouldGiveANakDelayOnlyWhereAeronTakesIt(Topology.Mode mode) {
    Channels channels = new Channels(topology(mode, 0, 1));
    assertEquals("20000ns", nakDelay(channels.answerSubscription("127.0.0.1", 1)));
    assertEquals("none", nakDelay(channels.ingressSubscription(0)));
    assertEquals("none", nakDelay(channels.subscriptions(StreamKind.RECORDS, 0).get(0)));
  }

  /** Aeron can resolve a name again, but cannot update a fixed address. */
  @Test
  void shouldSendToHostsByTheirNames() {
    Channels channels =
        new Channels(
            Topology.builder(Topology.Mode.UNICAST)
                .node(0, "localhost")
                .node(1, "localhost")
                .watchdogs(List.of(InetSocketAddress.createUnresolved("localhost", 20_450)), 0)
                .build());
    assertEquals(
        List.of("localhost:20460", "localhost:20461"),
        channels.ingressPublication().destinations().stream().map(ChannelsTest::endpoint).toList());
    assertEquals(
        List.of("localhost:20401", "localhost:20450"),
        channels.publication(StreamKind.CONTROL, 0).destinations().stream()
            .map(ChannelsTest::endpoint)
            .toList());
  }

  @ParameterizedTest
  @EnumSource
  void shouldChangeNothingForTheOthersWhereThereIsAnObserver(Topology.Mode mode) {
    Channels without = new Channels(topology(mode, 0, 1));
    Channels with = new Channels(observed(mode));
    assertEquals(without.ingressPublication(), with.ingressPublication());
    assertEquals(without.ingressSubscription(1), with.ingressSubscription(1));
    for (StreamKind kind : List.of(StreamKind.RECORDS, StreamKind.CATCH_UP)) {
      assertEquals(without.subscriptions(kind, 0), with.subscriptions(kind, 0));
      assertEquals(without.publication(kind, 0).channel(), with.publication(kind, 0).channel());
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldSendRecordsAndQueriesButNoOperationsToAnObserver(Topology.Mode mode) {
    Channels channels = new Channels(observed(mode));
    assertEquals(
        mode == Topology.Mode.UNICAST ? 1 : 2,
        channels.subscriptions(StreamKind.RECORDS, 2).size());
    ChannelSpec heard = channels.ingressSubscription(2);
    assertEquals(place(channels.observerPublication(2)), place(heard));
    assertNotEquals(place(channels.ingressPublication()), place(heard));
    assertTrue(
        channels.ingressPublication().destinations().stream()
            .noneMatch(to -> endpoint(to).equals(endpoint(heard.channel()))));
    assertThrows(TransportException.class, () -> channels.observerPublication(1));
  }

  private static String place(ChannelSpec spec) {
    List<String> to = spec.destinations();
    return endpoint(to.isEmpty() ? spec.channel() : to.get(0)) + " " + spec.streamId();
  }

  private static Topology observed(Topology.Mode mode) {
    return Topology.builder(mode)
        .node(0, "127.0.0.1")
        .node(1, "127.0.0.1")
        .observer(2, "127.0.0.1")
        .build();
  }

  private static String nakDelay(ChannelSpec spec) {
    return ChannelUri.parse(spec.channel()).get("nak-delay", "none");
  }

  private static Topology topology(Topology.Mode mode, int... nodes) {
    TopologyBuilder builder = Topology.builder(mode).portBase(20_400);
    for (int node : nodes) {
      builder.node(node, "127.0.0.1");
    }
    return builder.build();
  }

  private static String endpoint(String channel) {
    return ChannelUri.parse(channel).get("endpoint", "none");
  }

  @Test
  void shouldKeepReplicationOffTheGroupThatOtherHostsJoin() {
    Channels channels =
        new Channels(
            Topology.builder(Topology.Mode.MULTICAST)
                .node(0, "a")
                .node(1, "b")
                .group("239.192.0.1")
                .replicationGroup("239.192.0.3")
                .build());

    for (StreamKind kind : List.of(StreamKind.RECORDS, StreamKind.CATCH_UP)) {
      assertTrue(channels.publication(kind, 0).channel().contains("=239.192.0.3:"));
      assertTrue(channels.subscriptions(kind, 1).get(0).channel().contains("=239.192.0.3:"));
    }
    assertTrue(channels.publication(StreamKind.CONTROL, 0).channel().contains("=239.192.0.1:"));
    assertTrue(channels.ingressPublication().channel().contains("=239.192.0.1:"));
  }
}
