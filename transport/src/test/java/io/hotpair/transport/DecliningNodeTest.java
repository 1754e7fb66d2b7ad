package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Node 1 declines the clients' streams, as an inactive node does (X4). */
class DecliningNodeTest {
  private static final String HOST = "127.0.0.1";
  private static final UnsafeBuffer PAYLOAD = new UnsafeBuffer(new byte[8]);

  private final Topology topology =
      Topology.builder(Topology.Mode.UNICAST)
          .portBase(Group.freePortBase())
          .node(0, HOST)
          .node(1, HOST)
          .firstSite(0b01)
          .build();

  private static boolean arrives(ClientTransport sender, TestNode node) {
    sender.ingress().offer(1, 1, PAYLOAD, 0, PAYLOAD.capacity());
    sender.ingress().flush();
    return !node.ingress.isEmpty();
  }

  @Test
  void shouldStillHearALinkAndHearAClientAgainAfterwards() {
    try (Group group = new Group(topology)) {
      TestNode active = new TestNode(group, 0);
      TestNode inactive = new TestNode(group, 1);
      TestClient client = new TestClient(group);
      ClientTransport link =
          ClientTransport.launch(
              client.driver.aeron(),
              topology,
              HOST,
              client,
              group.rejections,
              ClusterId.common(),
              SharedStreams.Users.LINK);
      group.await("the client's first message", () -> arrives(client.transport, inactive));

      inactive.driver.decline(topology.ingressPort(1), true);
      group.turnFor(TimeUnit.SECONDS.toNanos(1), inactive.ingress::clear);
      active.ingress.clear();
      group.await(
          "the active node", () -> arrives(client.transport, active) && active.ingress.size() > 99);
      assertEquals(0, inactive.ingress.size());
      group.await("the link's message", () -> arrives(link, inactive));

      group.turnFor(TimeUnit.MILLISECONDS.toNanos(200), inactive.ingress::clear);
      inactive.driver.decline(topology.ingressPort(1), false);
      group.await("the client again", () -> arrives(client.transport, inactive));
    }
  }
}
