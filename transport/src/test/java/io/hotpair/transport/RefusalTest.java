package io.hotpair.transport;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.ThreadingMode;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.channel.TopologyBuilder;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.streams.AnswerPublisher;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import io.hotpair.transport.streams.WatchdogTransport;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each unusable configuration produces one clear error message. */
class RefusalTest {
  @Test
  void shouldNameTheChannelWhenAPortIsInUse() throws IOException {
    try (Group group = new Group(Topology.Mode.UNICAST, 2)) {
      int port = group.topology.feedPort(1);
      try (DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
        TransportException e = assertThrows(TransportException.class, () -> new TestNode(group, 1));
        assertFalse(socket.isClosed());
        assertMessage(
            e,
            "feeds at node 1",
            "127.0.0.1:" + port,
            "in use; stop",
            "choose another hotpair.port.base");
      }
      assertEquals(1, new TestNode(group, 1).nodeId, "works once the port is free");
    }
  }

  @Test
  void shouldMentionEphemeralPortsIfTheIngressPortWasTakenWhileClosed() throws IOException {
    try (Group group = new Group(Topology.Mode.UNICAST, 1)) {
      TestNode node = new TestNode(group, 0);
      int port = group.topology.ingressPort(0);
      node.transport.hearClients(false);
      group.await("the port is given up", () -> isFree(port));
      try (DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
        node.transport.hearClients(true);
        TransportException e =
            assertThrows(TransportException.class, () -> group.await("a refusal", () -> false));
        assertMessage(
            e, "ingress at node 0", ":" + socket.getLocalPort(), "in use", "ip_local_port_range");
      }
    }
  }

  private static boolean isFree(int port) {
    try (DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void shouldNameTheInterfaceThatIsNotOfThisHost() {
    try (Group group = new Group(Topology.Mode.MULTICAST, 2)) {
      Topology topology =
          Topology.builder(Topology.Mode.MULTICAST)
              .interfaceAddress("203.0.113.7")
              .node(0, "a")
              .node(1, "b")
              .build();
      MediaDriverLauncher driver = group.driver("node-0");
      TransportException e =
          assertThrows(
              TransportException.class,
              () ->
                  new WatchdogTransport(
                      driver.aeron(),
                      topology,
                      new ControlHandler() {},
                      group.rejections,
                      ClusterId.common()));
      assertMessage(e, "203.0.113.7", "hotpair.interface");
    }
  }

  @Test
  void shouldNameTheHostWhoseAddressIsNotOfThisMachine() {
    try (Group group = new Group(Topology.Mode.UNICAST, 2)) {
      Topology topology =
          Topology.builder(Topology.Mode.UNICAST).node(0, "203.0.113.7").node(1, "a").build();
      MediaDriverLauncher driver = group.driver("node-0");
      NodeHandlers none = new NodeHandlers(null, null, null, null);
      TransportException e =
          assertThrows(
              TransportException.class,
              () ->
                  new NodeTransport(
                      driver, topology, 0, none, group.rejections, ClusterId.common()));
      assertMessage(e, "203.0.113.7", "correct the host");
    }
  }

  @Test
  void shouldNameAHostThatIsNotKnown() {
    Topology topology =
        Topology.builder(Topology.Mode.UNICAST).node(0, "no-such-host.invalid").build();
    TransportException e =
        assertThrows(TransportException.class, () -> new Channels(topology).ingressSubscription(0));
    assertMessage(e, "no-such-host.invalid");
  }

  @Test
  void shouldRefuseATopologyThatCannotWork() {
    TopologyBuilder even = Topology.builder(Topology.Mode.MULTICAST).node(0, "a");
    assertMessage(
        assertThrows(TransportException.class, even.group("239.1.1.2")::build), "239.1.1.2", "odd");
    assertMessage(
        assertThrows(TransportException.class, even.group("10.0.0.1")::build), "10.0.0.1");
    TopologyBuilder port = Topology.builder(Topology.Mode.UNICAST).node(0, "a").portBase(65_500);
    assertMessage(assertThrows(TransportException.class, port::build), "65500", "65444");
    assertMessage(assertThrows(TransportException.class, () -> even.node(32, "b")), "32", "31");
    assertMessage(assertThrows(TransportException.class, () -> even.node(0, "b")), "twice");
  }

  @Test
  void shouldFailAnAnswerChannelThatMakesNoSense() {
    try (Group group = new Group(Topology.Mode.UNICAST, 1)) {
      NodeTransport node = new TestNode(group, 0).transport;
      for (String channel :
          new String[] {
            "",
            "nonsense",
            "aeron:ipc",
            "aeron:udp?control-mode=manual",
            "aeron:udp?endpoint=some-name:1",
            "aeron:udp?endpoint=127.0.0.1:1:2",
            "aeron:udp?endpoint=127.0.0.1:0",
            "aeron:udp?endpoint=127.0.0.999:1",
            "aeron:udp?endpoint=[abc]:1",
            "aeron:udp?endpoint=224.20.26.11:20000"
          }) {
        AnswerPublisher answers = node.openAnswers(channel, 1);
        assertEquals(AnswerPublisher.State.FAILED, answers.state(), channel);
        assertTrue(answers.failure().contains(channel));
      }
      assertEquals(
          "the response stream id 101 is reserved; use 105",
          node.openAnswers(
                  "aeron:udp?endpoint=127.0.0.1:" + group.topology.feedPort(0),
                  StreamKind.CONTROL.streamId())
              .failure());
      AnswerPublisher answers = node.openAnswers("aeron:udp?endpoint=127.0.0.1:99999", 1);
      group.await("it fails", () -> answers.state() == AnswerPublisher.State.FAILED);
      assertContains(answers.failure(), "99999");
    }
  }

  @Test
  void shouldReportAMissingExternalDriver(@TempDir Path directory) {
    MediaDriverContext context =
        new MediaDriverContext().externalDirectory(directory).errorHandler(error -> {});
    assertMessage(
        assertThrows(TransportException.class, () -> MediaDriverLauncher.launch(context)),
        directory.toString(),
        "start it");
  }

  @Test
  void shouldUseAnExternalDriver() {
    try (Group group = new Group(Topology.Mode.IPC, 2)) {
      MediaDriverLauncher driver = group.driver("node-0");
      MediaDriverContext context =
          new MediaDriverContext()
              .externalDirectory(Path.of(driver.directory()))
              .errorHandler(error -> group.errors.add(error.toString()));
      MediaDriverContext shared =
          new MediaDriverContext()
              .threadingMode(ThreadingMode.SHARED)
              .errorHandler(error -> group.errors.add(error.toString()));
      try (MediaDriverLauncher external = MediaDriverLauncher.launch(shared)) {
        context.externalDirectory(Path.of(external.directory()));
        try (MediaDriverLauncher user = MediaDriverLauncher.launch(context)) {
          new WatchdogTransport(
              user.aeron(),
              group.topology,
              new ControlHandler() {},
              group.rejections,
              ClusterId.common());
        }
      }
      assertTrue(group.errors.isEmpty(), group.errors::toString);
    }
  }

  @Test
  void shouldRemoveWhatAKilledProcessLeftAndNothingElse(@TempDir Path base) throws IOException {
    String prefix = "hotpair-" + System.getProperty("user.name") + "-node-7-";
    long deadPid = Integer.MAX_VALUE;
    Path dead = Files.createDirectories(base.resolve(prefix + deadPid + "-0123abcd"));
    long livePid = ProcessHandle.current().pid();
    Path live = Files.createDirectories(base.resolve(prefix + livePid + "-0123abcd"));
    Path foreign =
        Files.createDirectories(base.resolve("hotpair-x-node-8-" + deadPid + "-0123abcd"));
    MediaDriverContext context =
        new MediaDriverContext().name("node-7").baseDirectory(base).errorHandler(error -> {});
    Path own;
    try (MediaDriverLauncher driver = MediaDriverLauncher.launch(context)) {
      own = Path.of(driver.directory());
      assertTrue(Files.exists(own));
    }
    assertFalse(Files.exists(own));
    assertFalse(Files.exists(dead));
    assertTrue(Files.exists(live));
    assertTrue(Files.exists(foreign));
  }

  private static void assertMessage(TransportException e, String... parts) {
    assertContains(e.getMessage(), parts);
    assertFalse(e.getMessage().contains("\n"), e.getMessage());
  }
}
