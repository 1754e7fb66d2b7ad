package io.hotpair.engine.internal.watchdog;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.testing.Await;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the watchdog and two nodes on one thread, using the real wire protocol over shared memory.
 */
class WatchdogTest {
  private static final Settings SETTINGS =
      Settings.defaults()
          .with(Setting.CHANNEL, "ipc")
          .with(Setting.NODES, "0=a,1=b")
          .with(Setting.PATIENCE_FLOOR_US, 50_000);
  private static final Topology TOPOLOGY = Host.of(SETTINGS).topology();
  private static final long BEAT_NS = 100_000;

  @TempDir private Path directory;
  private long firstEpoch;
  private final List<HeartbeatingNode> nodes = new ArrayList<>();
  private WatchdogRig rig;
  private long beatAtNs;

  @BeforeEach
  void start() throws IOException {
    rig =
        new WatchdogRig(
            SETTINGS.with(Setting.DIR, directory), timings -> timings.learningNs(2_000_000));
  }

  @AfterEach
  void stop() {
    nodes.forEach(HeartbeatingNode::close);
    rig.close();
  }

  private HeartbeatingNode startNode(int id, long incarnation) {
    HeartbeatingNode node =
        new HeartbeatingNode(rig.driver, TOPOLOGY, rig.watchdog.clusterId(), id, incarnation);
    nodes.add(node);
    return node;
  }

  private void stopNode(HeartbeatingNode node) {
    nodes.remove(node);
    node.close();
  }

  private void runUntil(BooleanSupplier isReached) {
    Await.BUSY.until(() -> "view is " + rig.watchdog.view(), this::turn, isReached::getAsBoolean);
  }

  private void turn() {
    rig.turn();
    boolean isBeat = System.nanoTime() - beatAtNs >= BEAT_NS;
    for (HeartbeatingNode node : nodes) {
      node.poll();
      if (isBeat) {
        node.beat();
      }
    }
    beatAtNs = isBeat ? System.nanoTime() : beatAtNs;
  }

  private View view(
      long version, long epoch, HeartbeatingNode primary, HeartbeatingNode... others) {
    List<Member> members = new ArrayList<>(List.of(new Member(primary.id, primary.incarnation)));
    for (HeartbeatingNode node : others) {
      members.add(new Member(node.id, node.incarnation));
    }
    return new View(version, firstEpoch + epoch - 1, primary.id, members);
  }

  @Test
  void shouldStartAdmitFailOverAndKeepItAll() throws Exception {
    HeartbeatingNode a = startNode(0, 5);
    HeartbeatingNode b = startNode(1, 6);
    runUntil(() -> a.view.version() == 1 && b.view.version() == 1 && b.isFollowing());
    firstEpoch = a.view.epoch();
    assertEquals(view(1, 1, a), a.view);

    runUntil(() -> a.askFor(b));
    runUntil(() -> b.view.version() == 2);
    assertEquals(view(2, 1, a, b), b.view);

    stopNode(a);
    runUntil(() -> b.view.version() == 3);
    assertEquals(view(3, 2, b), b.view);

    HeartbeatingNode again = startNode(0, 7);
    runUntil(() -> again.view.version() == 3 && again.isFollowing());
    runUntil(() -> b.askFor(again));
    runUntil(() -> again.view.version() == 4 && rig.watchdog.view().version() == 4);

    rig.watchdog.close();
    rig.log.close();
    try (FileRegister register =
        TestRegisters.open(directory.resolve("register"), "demo", TOPOLOGY.nodeIds())) {
      assertEquals(view(4, 2, b, again), register.read());
    }
    String events = Files.readString(rig.log.file());
    for (String expected :
        List.of(
            "\"event\":\"started\"",
            "\"why\":\"FIRST_START\"",
            "\"event\":\"suspected\",\"node\":0,\"incarnation\":5",
            "\"why\":\"PRIMARY_REPLACED\",\"node\":0,\"version\":3,\"epoch\":"
                + (firstEpoch + 1)
                + ",\"primary\":1,"
                + "\"members\":{\"1\":6}",
            "\"event\":\"adopted\",\"node\":1,\"incarnation\":6,\"version\":3")) {
      assertTrue(events.contains(expected), expected + " in\n" + events);
    }
  }

  @Test
  void shouldForceANodeOnRequest() throws Exception {
    HeartbeatingNode b = startNode(1, 6);
    runUntil(() -> {
      CompletableFuture<View> answer = rig.watchdog.force(1);
      rig.turn();
      return !answer.isCompletedExceptionally();
    });
    runUntil(() -> b.view.version() != 0);
    assertEquals(view(1, 1, b).members(), b.view.members());
    CompletableFuture<View> refused = rig.watchdog.force(0);
    runUntil(refused::isDone);
    Throwable cause = assertThrows(ExecutionException.class, refused::get).getCause();
    assertEquals("node 0 is not running. Start it first", cause.getMessage());
  }

  @Test
  void shouldDelayTheSwitchoverResponseWhileTheNewPrimaryStarts() {
    HeartbeatingNode a = startNode(0, 5);
    HeartbeatingNode b = startNode(1, 6);
    runUntil(() -> a.view.version() == 1 && b.view.version() == 1 && b.isFollowing());
    runUntil(() -> a.askFor(b));
    runUntil(() -> a.view.version() == 2 && b.view.version() == 2);
    firstEpoch = a.view.epoch();
    AtomicReference<CompletableFuture<View>> answer = new AtomicReference<>();
    runUntil(() -> {
      answer.set(rig.watchdog.move(0, 1));
      rig.turn();
      return !answer.get().isCompletedExceptionally();
    });
    assertEquals(3, rig.watchdog.view().version());
    assertFalse(answer.get().isDone());
    runUntil(answer.get()::isDone);
    assertEquals(view(3, 2, b, a), b.view);
    assertEquals(b.view, answer.get().join());
  }

  @Test
  void shouldShowItsCounters() {
    HeartbeatingNode a = startNode(0, 5);
    HeartbeatingNode b = startNode(1, 6);
    runUntil(() -> a.view.version() == 1 && b.view.version() == 1 && rig.counter("version") == 1);
    runUntil(() -> rig.counter("node 0 version") == 1 && rig.counter("node 1 version") == 1);
    assertEquals(a.view.epoch(), rig.counter("epoch"));
    assertEquals(0, rig.counter("primary node (-1 none)"));
    assertEquals(1, rig.counter("view changes"));
    assertEquals(6, rig.counter("node 1 incarnation"));
    assertTrue(rig.counter("register force max ns") > 0);
  }

  @Test
  void shouldRefuseASecondWatchdogAndASecondCreation() {
    assertFails(RegisterException.class, () -> rig.launch(false), "is in use");
    assertFails(RegisterException.class, () -> rig.launch(true), "exists already");
  }

  @Test
  void shouldRunOnAThreadAndDriverOfItsOwnAndCloseCleanly() {
    Settings other =
        SETTINGS
            .with(Setting.CLUSTER, "demo")
            .with(Setting.DIR, directory.resolve("own"))
            .with(Setting.REGISTER_CREATE, true);
    RunningWatchdog own = rig.launch(other);
    assertTrue(own.isRunning());
    assertEquals(View.NONE, own.view());
    own.close();
    assertTrue(own.force(0).isCompletedExceptionally());
    TestRegisters.open(directory.resolve("own/register"), "demo", TOPOLOGY.nodeIds()).close();
  }

  @Test
  void shouldStartEvenIfTheWarmUpFails() throws IOException {
    Files.createDirectories(directory.resolve("register.rehearsal").resolve("in the way"));
    rig.restart();
    HeartbeatingNode a = startNode(0, 5);
    HeartbeatingNode b = startNode(1, 6);
    runUntil(() -> a.view.version() == 1 && b.view.version() == 1);
    rig.log.close(); // Flushes the remaining events.
    String events = Files.readString(rig.log.file());
    assertContains(events, "notRehearsed", "register.rehearsal");
  }

  @Test
  void shouldIdleOnlyWhileAllHeartbeatsAreOnTime() {
    HeartbeatingNode a = startNode(0, 5);
    HeartbeatingNode b = startNode(1, 6);
    runUntil(() -> a.view.version() == 1 && b.view.version() == 1);
    long deadlineNs = System.nanoTime() + 30_000_000_000L;
    do {
      assertTrue(System.nanoTime() < deadlineNs, "it never idles");
      a.beat();
      b.beat();
    } while (rig.turn() > 0);
    do {
      assertTrue(System.nanoTime() < deadlineNs, "it idles although one is silent");
      a.beat();
    } while (rig.turn() == 0);
  }
}
