package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.hotpair.transport.Group;
import io.hotpair.transport.TestClient;
import io.hotpair.transport.TestNode;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.frame.FrameSamples;
import io.hotpair.transport.frame.PublicationSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.keys.DatagramSealTest;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.KnownClient.Owners;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.message.RecordPublisher;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.FollowEncoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.streams.AnswerPublisher;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what clients with their own keys are authorized to send. */
class ClientKeysTest {
  private static final int INGRESS = StreamKind.INGRESS.streamId();
  private static final WireKey PAIR = DatagramSealTest.key(1);
  private static final KnownClient RETAIL = client("retail", 2);
  private static final KnownClient MARKET = client("market", 3);

  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[5000]);

  private static KnownClient client(String name, int seed) {
    byte[] secret = new byte[WireKey.LENGTH];
    secret[0] = (byte) seed;
    WireKey key = new WireKey(name, secret);
    return new KnownClient(name, List.of(key), List.of(new Owners(seed, seed)));
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  @Tag("slow")
  void shouldServeClientsInSessionsOfTheirOwn(Topology.Mode mode) {
    try (Group group = new Group(mode, 1)) {
      group.useKeys(() -> List.of(PAIR));
      group.know(() -> List.of(RETAIL, MARKET));
      TestNode node = new TestNode(group, 0);
      group.know(null);
      for (KnownClient known : List.of(RETAIL, MARKET)) {
        group.useKeys(known::keys);
        TestClient client = new TestClient(group);
        long id = client.driver.newClientId();
        IngressPublisher ingress = client.transport.ingress();
        String channel = client.transport.responseChannel();
        int stream = client.transport.responseStreamId();
        String signed = channel + "|alias=" + known.name();
        group.await(
            "its session is opened",
            () ->
                ingress.sessionOpen(id, stream, channel) != SendResult.CLOSED
                    && node.ingress.contains("open " + id + " " + stream + " " + signed));
        group.await("offer", () -> ingress.offer(id, 1, buffer, 0, 5000) == SendResult.SENT);
        group.await("it came", () -> node.ingress.contains("offer " + id + " 1"));
        AnswerPublisher answers = node.transport.openAnswers(signed, stream);
        group.await(
            "answer",
            () -> answers.publish(AnswerStatus.OK, id, 1, 5, buffer, 0, 5000) == SendResult.SENT);
        group.await("the client has it", () -> client.answers.size() == 1);

        long others = KnownClient.newId(known.equals(RETAIL) ? "market" : "retail");
        group.await("for another", () -> ingress.offer(others, 1, buffer, 0, 1) == SendResult.SENT);
        ingress.offerInBatch(others, 1, buffer, 0, 1);
        group.await("last", () -> ingress.offer(id, 2, buffer, 0, 1) == SendResult.SENT);
        group.await("the last one came", () -> node.ingress.contains("offer " + id + " 2"));
        assertFalse(node.ingress.contains("offer " + others + " 1"));
      }
      assertEquals(4, group.rejections.count(Reason.SPEAKER));
      assertEquals(List.of(), group.errors);
    }
  }

  @Test
  @Tag("slow")
  void shouldRejectAClientThatPosesAsANode() {
    try (Group group = new Group(Topology.Mode.MULTICAST, 3)) {
      group.useKeys(() -> List.of(PAIR));
      group.know(() -> List.of(RETAIL));
      TestNode a = new TestNode(group, 0);
      TestNode b = new TestNode(group, 1);
      group.know(null);
      group.useKeys(RETAIL::keys);
      TestNode client = new TestNode(group, 2);
      group.await(
          "b hears a",
          () -> {
            client.beat(9);
            return a.beat(5) && !b.control.isEmpty();
          });
      group.turnFor(TimeUnit.MILLISECONDS.toNanos(300), () -> client.beat(9));
      assertTrue(b.control.stream().allMatch(text -> text.startsWith("heartbeat 0 HOT 5")));
      assertTrue(client.control.isEmpty(), client.control::toString);
    }
  }

  @Test
  void shouldRejectWritesToAnotherSendersStream() {
    Speakers speakers = new Speakers();
    assertTrue(speakers.mayUse(7, RETAIL));
    assertTrue(speakers.mayUse(7, MARKET), "nobody has it yet");
    assertTrue(speakers.assign(7, MARKET));
    assertEquals(MARKET, speakers.ownerOr(7, null));
    assertFalse(speakers.mayUse(7, RETAIL));
    assertFalse(speakers.mayUse(7, null));
    assertTrue(speakers.mayUse(7, MARKET));

    assertTrue(speakers.assign(8, null));
    assertFalse(speakers.mayUse(8, MARKET), "it is one of the pair's processes");
  }

  @Test
  @Tag("slow")
  void shouldKeepAPeersStreamWhoseSessionIdAClientUses() {
    try (Group group = new Group(Topology.Mode.UNICAST, 2)) {
      TestNode node = launchNode(group);
      TestClient client = launchClient(group, RETAIL);
      ChannelSpec ingress = new Channels(group.topology).ingressPublication();
      ExclusivePublication ofClient = open(client.driver, ingress, 7);
      group.await("the client's stream is open", ofClient::isConnected);

      group.useKeys(() -> List.of(PAIR));
      ChannelSpec records = new Channels(group.topology).publication(StreamKind.RECORDS, 1);
      RecordPublisher ofPeer =
          new RecordPublisher(
              new PublicationSink(open(group.driver("peer"), records, 7), ClusterId.common()));
      group.await("a record is sent", () -> ofPeer.offer(buffer, 0, 8) == SendResult.SENT);
      group.await("the record arrives", () -> node.records.size() == 1);
    }
  }

  @Test
  @Tag("slow")
  void shouldRejectAClientsIngressStreamOnAPeersPort() {
    try (Group group = new Group(Topology.Mode.UNICAST, 2)) {
      TestNode node = launchNode(group);
      ChannelSpec control = new Channels(group.topology).publication(StreamKind.CONTROL, 1);
      ChannelSpec misdirected =
          new ChannelSpec("", control.channel(), INGRESS, control.destinations());
      open(launchClient(group, RETAIL).driver, misdirected, 7);
      group.await("it is counted", () -> node.driver.rejectedDatagrams().count(Reason.SPEAKER) > 0);
    }
  }

  @Test
  @Tag("slow")
  void shouldSignAnswersWithTheKeyOfAnEndpointsCurrentClient() {
    try (Group group = new Group(Topology.Mode.UNICAST, 1)) {
      TestNode node = launchNode(group);
      TestClient client = launchClient(group, MARKET);
      String channel = client.transport.responseChannel();
      int stream = client.transport.responseStreamId();
      // Earlier clients at this endpoint, whose sessions have not timed out yet.
      node.transport.openAnswers(channel, stream);
      node.transport.openAnswers(channel + "|alias=retail", stream);
      AnswerPublisher answers = node.transport.openAnswers(channel + "|alias=market", stream);
      group.await(
          "an answer is sent",
          () -> answers.publish(AnswerStatus.OK, 1, 1, 5, buffer, 0, 8) == SendResult.SENT);
      group.await("flushed", () -> answers.flush() == SendResult.SENT);
      group.await("the answer arrives", () -> client.answers.size() == 1);
    }
  }

  @Test
  @Tag("slow")
  void shouldValidateAndAuthorizeFollowMessagesOfBothVersions() {
    try (Group group = new Group(Topology.Mode.UNICAST, 1)) {
      TestNode node = launchNode(group);
      TestClient client = launchClient(group, RETAIL);
      ExclusivePublication stream =
          open(client.driver, new Channels(group.topology).ingressPublication(), 7);
      long id = client.driver.newClientId();
      String channel = client.transport.responseChannel();
      for (byte[] frame :
          List.of(
              follow(id, 2, channel + "|alias=market", ""),
              follow(id, 2, channel, "x".repeat(2000)),
              follow(id, 2, channel, ""),
              follow(id, 3, channel, ""),
              follow(id, 3, channel, "trades"))) {
        for (byte[] version : List.of(frame, FrameSamples.ofNextVersion("Follow", frame))) {
          UnsafeBuffer message = new UnsafeBuffer(version);
          group.await(
              "it is sent",
              () -> stream.offer(message, 0, version.length, ClusterId.common().stamp()) > 0);
        }
      }
      group.await("all have arrived", () -> node.ingress.size() == 6);

      String signed = channel + "|alias=retail";
      String own = "follow 2 " + signed + " ''";
      String forbidden = "forbidden 3 " + signed;
      String named = "follow 3 " + signed + " 'trades'";
      assertEquals(List.of(own, own, forbidden, forbidden, named, named), node.ingress);
      assertEquals(4, group.rejections.count(Reason.FIELD));
      assertEquals(List.of(), group.errors);
    }
  }

  @Test
  @Tag("slow")
  void shouldAcceptAConfirmationOnlyWithTheClustersKey() {
    try (Group group = new Group(Topology.Mode.UNICAST, 1)) {
      TestNode node = launchNode(group);
      IngressPublisher link = new TestClient(group).transport.ingress();
      group.await("the link confirms", () -> link.confirm(1, 5, 1, 1, 1) == SendResult.SENT);
      group.await("its confirmation arrives", () -> node.ingress.contains("confirm 1 5"));

      TestClient client = launchClient(group, RETAIL);
      long id = client.driver.newClientId();
      IngressPublisher ingress = client.transport.ingress();
      group.await("the client confirms", () -> ingress.confirm(id, 9, 1, 1, 1) == SendResult.SENT);
      group.await("it offers", () -> ingress.offer(id, 1, buffer, 0, 1) == SendResult.SENT);
      group.await("its offer arrives", () -> node.ingress.size() > 1);

      assertEquals(List.of("confirm 1 5", "offer " + id + " 1"), node.ingress);
      assertEquals(1, group.rejections.count(Reason.FIELD));
      assertEquals(List.of(), group.errors);
    }
  }

  private static TestNode launchNode(Group group) {
    group.useKeys(() -> List.of(PAIR));
    group.know(() -> List.of(RETAIL, MARKET));
    TestNode node = new TestNode(group, 0);
    group.know(null);
    return node;
  }

  private static TestClient launchClient(Group group, KnownClient client) {
    group.useKeys(client::keys);
    return new TestClient(group);
  }

  private static ExclusivePublication open(
      MediaDriverLauncher driver, ChannelSpec spec, int sessionId) {
    ExclusivePublication publication =
        driver
            .aeron()
            .addExclusivePublication(spec.channel() + "|session-id=" + sessionId, spec.streamId());
    spec.destinations().forEach(publication::addDestination);
    return publication;
  }

  private byte[] follow(long followerId, long owner, String channel, String streamName) {
    FollowEncoder follow =
        new FollowEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .followerId(followerId)
            .streamId(owner)
            .responseChannel(channel)
            .streamName(streamName)
            .clusterName("");
    return Arrays.copyOf(buffer.byteArray(), follow.limit());
  }
}
