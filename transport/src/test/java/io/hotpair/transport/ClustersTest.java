package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.ViewEncoder;
import io.hotpair.transport.streams.AnswerPublisher;
import io.hotpair.transport.streams.WatchdogTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests two clusters that share multicast groups, ports and stream ids. */
class ClustersTest {
  private static final long RED = 0x5ED;
  private static final long BLUE = 0xB10E;
  private static final int SEVERAL_FRAGMENTS = 5000;

  private final List<String> heardOthers = new ArrayList<>();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[SEVERAL_FRAGMENTS]);

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "IPC"})
  void shouldNeverTouchEachOther(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      TestNode red0 = new TestNode(group, 0, cluster(RED, "red 0"));
      TestNode red1 = new TestNode(group, 1, cluster(RED, "red 1"));
      TestNode blue0 = new TestNode(group, 0, cluster(BLUE, "blue 0"));
      TestNode blue1 = new TestNode(group, 1, cluster(BLUE, "blue 1"));
      Watchdog redWatchdog = new Watchdog(group, RED);
      Watchdog blueWatchdog = new Watchdog(group, BLUE);
      TestClient client = new TestClient(group, cluster(RED, "client"));

      group.await("red 1 hears red 0", () -> red0.beat(5) && hearsBeat(red1, 5));
      group.await("blue 1 hears blue 0", () -> blue0.beat(6) && hearsBeat(blue1, 6));
      group.await("red view", () -> redWatchdog.tell(7) && hearsView(red0, 7));
      group.await("blue view", () -> blueWatchdog.tell(8) && hearsView(blue0, 8));
      group.await("record", () -> sendRecord(red0) && !red1.records.isEmpty());
      group.await("catch-up", () -> sendCatchUp(red0) && !red1.catchUps.isEmpty());
      group.await(
          "a client's operation",
          () -> client.transport.ingress().offer(3, 1, buffer, 0, 4000) == SendResult.SENT);
      group.await("it came", () -> red0.operations.size() + red1.operations.size() == 2);
      group.await("the same to blue 1", () -> sendRecord(blue0) && !blue1.records.isEmpty());
      group.await("all are noted", () -> Set.copyOf(heardOthers).size() == 6);

      assertTrue(red1.records.stream().allMatch(record -> record.length == SEVERAL_FRAGMENTS));
      for (TestNode node : List.of(red0, red1)) {
        assertTrue(node.control.stream().noneMatch(ClustersTest::isBlue), node.control::toString);
      }
      for (TestNode node : List.of(blue0, blue1)) {
        assertTrue(node.control.stream().allMatch(ClustersTest::isBlue), node.control::toString);
        assertEquals(List.of(), node.catchUps);
        assertEquals(List.of(), node.ingress);
      }
      assertEquals(Set.of(5L), redWatchdog.heard);
      assertEquals(Set.of(6L), blueWatchdog.heard);
      assertEquals(Set.copyOf(heardOthers).size(), heardOthers.size(), "once: " + heardOthers);
      assertTrue(group.rejections.count(Reason.CLUSTER) > 0);
      assertEquals(group.rejections.total(), group.rejections.count(Reason.CLUSTER));
    }
  }

  @Test
  void shouldReceiveOnlyAWelcomeWhileTheClusterIsUnknown() {
    try (Group group = new Group(Topology.Mode.MULTICAST, 2)) {
      ClusterId cluster = new ClusterId((id, source) -> heardOthers.add("newcomer " + id));
      TestNode newcomer = new TestNode(group, 0, cluster);
      TestNode red1 = new TestNode(group, 1, cluster(RED, "red 1"));
      Watchdog redWatchdog = new Watchdog(group, RED);
      Watchdog blueWatchdog = new Watchdog(group, BLUE);

      group.await("its beats are sent", () -> red1.beat(9) && newcomer.beat(1));
      group.await("a known node is heard", () -> red1.beat(9) && redWatchdog.heard.contains(9L));
      group.await("red is asked", () -> join(newcomer) && redWatchdog.joins > 0);
      group.await("blue is asked", () -> join(newcomer) && blueWatchdog.joins > 0);
      group.await(
          "it hears both",
          () ->
              redWatchdog.tell(7)
                  && redWatchdog.welcome()
                  && blueWatchdog.welcome()
                  && newcomer.heard("welcome 0 4 " + RED)
                  && newcomer.heard("welcome 0 4 " + BLUE));
      assertEquals(2, newcomer.control.size(), newcomer.control::toString);
      assertTrue(heardOthers.stream().noneMatch(text -> text.startsWith("newcomer")));
      assertEquals(Set.of(9L), redWatchdog.heard);

      cluster.set(RED);
      assertThrows(IllegalStateException.class, () -> cluster.set(BLUE));
      group.await("it hears views", () -> redWatchdog.tell(7) && hearsView(newcomer, 7));
      group.await("it is heard", () -> newcomer.beat(1) && hearsBeat(red1, 1));
      group.await(
          "it notes blue",
          () -> blueWatchdog.welcome() && heardOthers.contains("newcomer " + BLUE));
    }
  }

  @Test
  void shouldLetAClientFindOutWhichClustersThereAre() {
    try (Group group = new Group(Topology.Mode.MULTICAST, 1)) {
      TestNode red = new TestNode(group, 0, cluster(RED, "red"));
      TestNode blue = new TestNode(group, 0, cluster(BLUE, "blue"));
      ClusterId cluster = new ClusterId((id, source) -> heardOthers.add("client " + id));
      TestClient client = new TestClient(group, cluster);
      String channel = client.transport.responseChannel();
      int stream = client.transport.responseStreamId();
      IngressPublisher ingress = client.transport.ingress();
      String open = "open 8 " + stream + " " + channel;
      group.await(
          "both hear it",
          () ->
              ingress.sessionOpen(8, stream, channel) != SendResult.CLOSED
                  && red.ingress.contains(open)
                  && blue.ingress.contains(open));
      group.await("an offer", () -> ingress.offer(8, 1, buffer, 0, 1) == SendResult.SENT);
      group.await("a close", () -> ingress.sessionClose(8) == SendResult.SENT);
      group.await(
          "closed", () -> red.ingress.contains("close 8") && blue.ingress.contains("close 8"));
      assertEquals(List.of(), red.operations);

      AnswerPublisher redAnswers = red.transport.openAnswers(channel, stream);
      AnswerPublisher blueAnswers = blue.transport.openAnswers(channel, stream);
      group.await("red answers", () -> answer(redAnswers, 1));
      group.await("blue answers", () -> answer(blueAnswers, 2));
      group.await("it hears both", () -> client.answers.size() == 2);
      assertEquals(Set.of(RED, BLUE), client.clusters);

      cluster.set(RED);
      group.await("blue answers again", () -> answer(blueAnswers, 3));
      group.await("red answers again", () -> answer(redAnswers, 4));
      group.await("both arrive", () -> client.answers.size() >= 3 && !heardOthers.isEmpty());
      assertEquals(List.of("0 OK 8 4 0"), client.answers.subList(2, client.answers.size()));
      assertEquals(List.of("client " + BLUE), heardOthers);

      client.clusters.clear();
      group.await(
          "blue opens its session",
          () ->
              blueAnswers.publish(AnswerStatus.SESSION_OPENED, 8, 0, 0, buffer, 0, 1)
                  == SendResult.SENT);
      group.await("it hears that", () -> client.clusters.contains(BLUE));
    }
  }

  private boolean answer(AnswerPublisher answers, long clientSequence) {
    return answers.publish(AnswerStatus.OK, 8, clientSequence, 0, buffer, 0, 1) == SendResult.SENT
        && answers.flush() == SendResult.SENT;
  }

  private ClusterId cluster(long id, String who) {
    ClusterId cluster = new ClusterId((other, source) -> heardOthers.add(who + " " + other));
    cluster.set(id);
    return cluster;
  }

  private boolean sendRecord(TestNode from) {
    return from.transport.records().offer(buffer, 0, SEVERAL_FRAGMENTS) == SendResult.SENT;
  }

  private boolean sendCatchUp(TestNode from) {
    return from.transport.catchUps().offer(0, 1, 2, 3, buffer, 0, 4000) == SendResult.SENT;
  }

  private static boolean join(TestNode node) {
    JoinEncoder join = node.transport.control().beginJoin();
    join.nodeId(node.nodeId).processId(4);
    join.clusterName("pair").machineId("").bootId("").address("").label("");
    return node.transport.control().send();
  }

  private static boolean hearsBeat(TestNode node, long incarnation) {
    return node.control.stream()
        .anyMatch(text -> text.matches("heartbeat . HOT " + incarnation + " .*"));
  }

  private static boolean hearsView(TestNode node, long version) {
    return node.control.stream().anyMatch(text -> text.startsWith("view 0 0 1 " + version));
  }

  private static boolean isBlue(String text) {
    return text.matches("heartbeat . HOT 6 .*") || text.startsWith("view 0 0 1 8");
  }

  private final class Watchdog implements ControlHandler {
    private final Set<Long> heard = new TreeSet<>();
    private final WatchdogTransport transport;
    private final long clusterId;
    private int joins;

    Watchdog(Group group, long clusterId) {
      this.clusterId = clusterId;
      transport =
          new WatchdogTransport(
              group.driver("watchdog").aeron(),
              group.topology,
              this,
              group.rejections,
              cluster(clusterId, "watchdog " + clusterId));
      group.onTurn(() -> transport.poll(10));
    }

    boolean tell(long version) {
      ViewEncoder view = transport.control().beginView();
      view.targetId(0).primaryId(0).targetIncarnation(1).version(version).epoch(1);
      view.membersCount(1).next().memberId(0).incarnation(1).place((short) 0);
      return transport.control().send();
    }

    boolean welcome() {
      transport.control().beginWelcome().targetId(0).processId(4).clusterId(clusterId).reason("");
      return transport.control().send();
    }

    @Override
    public void onHeartbeat(HeartbeatDecoder heartbeat) {
      heard.add(heartbeat.incarnation());
    }

    @Override
    public void onJoin(JoinDecoder join) {
      joins++;
    }
  }
}
