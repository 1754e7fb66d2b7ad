package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import io.hotpair.transport.streams.WatchdogTransport;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every watchdog receives the nodes' heartbeats, and the nodes receive every watchdog's messages.
 */
class SeveralWatchdogsTest {
  private static final int PORT_BASE = Group.freePortBase();
  private final FrameRejections rejections = new FrameRejections();

  private static Topology topology(Topology.Mode mode, int watchdog) {
    List<InetSocketAddress> watchdogs =
        List.of(
            InetSocketAddress.createUnresolved("127.0.0.1", PORT_BASE + Topology.WATCHDOG_ID),
            InetSocketAddress.createUnresolved("127.0.0.1", PORT_BASE + Topology.WATCHDOG_ID + 1));
    return Topology.builder(mode)
        .portBase(PORT_BASE)
        .node(0, "127.0.0.1")
        .node(1, "127.0.0.1")
        .watchdogs(watchdogs, watchdog)
        .build();
  }

  private static final class Acks implements ControlHandler {
    private int count;

    @Override
    public void onAck(int id, long incarnation, long epoch, long held, long committed) {
      count++;
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  void shouldConnectEveryWatchdogToTheNodes(Topology.Mode mode) {
    Acks first = new Acks();
    Acks second = new Acks();
    try (Group group = new Group(mode, 2);
        NodeTransport node =
            new NodeTransport(
                group.driver("node"),
                topology(mode, 0),
                0,
                new NodeHandlers(new Acks(), null, null, null),
                rejections,
                ClusterId.common());
        WatchdogTransport one = launch(group, mode, 0, first);
        WatchdogTransport other = launch(group, mode, 1, second)) {
      group.onTurn(() -> one.poll(10));
      group.onTurn(() -> other.poll(10));
      group.await(
          "both hear it",
          () -> {
            node.control().ack(0, 1, 1, 1, 1);
            return first.count > 0 && second.count > 0;
          });
      assertEquals(List.of(), group.errors);
    }
  }

  private WatchdogTransport launch(Group group, Topology.Mode mode, int id, ControlHandler heard) {
    return new WatchdogTransport(
        group.driver("watchdog").aeron(),
        topology(mode, id),
        heard,
        rejections,
        ClusterId.common());
  }
}
