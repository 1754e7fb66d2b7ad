package io.hotpair.transport;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.channel.TopologyBuilder;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.AnswerPublisher;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Ipv6Test {
  /** Returns whether this system supports IPv6. */
  private static boolean isThere() throws UnknownHostException {
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getByName("::1"))) {
      return socket.isBound();
    } catch (SocketException e) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"::1", "[::1]"})
  void shouldCarryAllOverUnicast(String host) throws UnknownHostException {
    Assumptions.assumeTrue(isThere(), "this system has no IPv6");
    try (Group group = new Group(Topology.Mode.UNICAST, 2, Group.freePortBase(), host)) {
      TestNode a = new TestNode(group, 0);
      TestNode b = new TestNode(group, 1);
      group.await("b hears a", () -> a.transport.acks().ack(0, 1, 2, 3, 4) && !b.control.isEmpty());
      group.await("a hears b", () -> b.transport.acks().ack(1, 1, 2, 3, 4) && !a.control.isEmpty());

      TestClient client = new TestClient(group, host);
      String channel = client.transport.responseChannel();
      int stream = client.transport.responseStreamId();
      group.await(
          "both hear the client",
          () ->
              client.transport.ingress().sessionOpen(8, stream, channel) != SendResult.CLOSED
                  && !a.ingress.isEmpty()
                  && !b.ingress.isEmpty());
      AnswerPublisher answers = b.transport.openAnswers(channel, stream);
      UnsafeBuffer one = new UnsafeBuffer(new byte[1]);
      group.await(
          "answer", () -> answers.publish(AnswerStatus.OK, 8, 1, 5, one, 0, 1) == SendResult.SENT);
      group.await("flushed", () -> answers.flush() == SendResult.SENT);
      group.await("it came", () -> client.answers.equals(List.of("1 OK 8 1 5")));
      assertEquals(List.of(), group.errors);
    }
  }

  @Test
  void shouldRefuseLinkLocalAddresses() {
    Channels channels =
        new Channels(
            Topology.builder(Topology.Mode.UNICAST)
                .node(0, "fe80::1")
                .node(1, "127.0.0.1")
                .build());
    TransportException e =
        assertThrows(TransportException.class, () -> channels.publication(StreamKind.CONTROL, 1));
    assertTrue(e.getMessage().contains("fe80::1 is a link-local address"), e.getMessage());
  }

  @Test
  void shouldRefuseMulticastByName() {
    TopologyBuilder group = Topology.builder(Topology.Mode.MULTICAST).node(0, "a");
    TransportException e = assertThrows(TransportException.class, group.group("ff15::2011")::build);
    assertTrue(e.getMessage().contains("ff15::2011"), e.getMessage());
    assertTrue(e.getMessage().contains("IPv4"), e.getMessage());
    group.group("239.192.71.1").interfaceAddress("[::1]");
    e = assertThrows(TransportException.class, group::build);
    assertTrue(e.getMessage().contains("[::1]"), e.getMessage());
    assertTrue(e.getMessage().contains("unicast"), e.getMessage());
  }

  @Test
  void shouldSendToANameFromASocketThatCanReachItsLaterIpv6Address() throws UnknownHostException {
    Assumptions.assumeTrue(isThere(), "this system has no IPv6");
    Topology topology = Topology.builder(Topology.Mode.UNICAST).node(0, "no..address").build();

    assertContains(new Channels(topology).ingressPublication().channel(), "|control=[::]:0");
  }

  @Test
  void shouldCompareClientDestinationsWithoutResolvingTheirHosts() {
    Topology topology = Topology.builder(Topology.Mode.UNICAST).node(0, "::1").build();

    assertTrue(new Channels(topology).ingressPublication().channel().contains("[::]"));
    assertFalse(Channels.clientDestinations(topology).get(0).channel().contains("[::]"));
  }
}
