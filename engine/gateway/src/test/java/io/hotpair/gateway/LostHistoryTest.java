package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No client may continue silently in a history other than the one that it has seen (O6). */
class LostHistoryTest extends GatewayFixture {
  private Settings common;
  private String traderToken;
  private String tokenInBackup;
  private String tokenAfterBackup;

  @BeforeEach
  void countToFiveWithABackupAtThree() throws IOException {
    start(Map.of());
    common = pair.settings();
    NassauClient trader = gateway.open("alice", 1);
    NassauClient subscriber = gateway.open("md", 1);
    count(trader, 1, 3);
    expectTotals(subscriber, 1, 3);
    tokenInBackup = subscriber.token();
    pair.awaitLevel();
    var context = new BackupContext().settings(node("cluster", 0)).to(directory.resolve("backup"));
    try (Backup backup = Backup.open(context)) {
      backup.run();
    }
    count(trader, 4, 5);
    expectTotals(subscriber, 4, 5);
    traderToken = trader.token();
    tokenAfterBackup = subscriber.token();
    pair.awaitLevel();
    assertEquals(tokenAfterBackup, gateway.open("md", 6).token(), "even before its first message");
  }

  private Settings node(String cluster, int id) {
    Path own = directory.resolve(cluster).resolve("node-" + id);
    return common.with(Setting.NODE_ID, id).with(Setting.DIR, own);
  }

  /** Stops the cluster, restores the backup, and returns the restored watchdog's settings. */
  private Settings restore() throws IOException {
    Settings watchdog = pair.settings().with(Setting.DIR, directory.resolve("restored/watchdog"));
    pair.close();
    RestoreContext from = new RestoreContext().from(directory.resolve("backup"));
    Restore.run(from.node(node("restored", 0)).node(node("restored", 1)).watchdog(watchdog));
    return watchdog;
  }

  private static Replica launch(Settings node) {
    return Replica.launch(new ReplicaContext().settings(node).serviceFactory(Totals::new));
  }

  @Test
  @SuppressWarnings("try") // the processes only need to run
  void shouldStopOnlyTheClientsBeyondARestorePoint() throws IOException {
    Settings watchdog = restore();
    try (Watchdog arbiter = Watchdog.launch(watchdog);
        Replica one = launch(node("restored", 0));
        Replica other = launch(node("restored", 1))) {
      Await.await(
          "a primary", () -> one.role() == ReplicaRole.HOT || other.role() == ReplicaRole.HOT);
      NassauClient trader = gateway.logIn("alice", traderToken, 6);
      trader.expect("rejected S");
      trader.close();
      gateway.awaitLogged("HISTORY_DIFFERS: The cluster has LOST the operations from 4 on");
      gateway.logIn("md", tokenAfterBackup, 6).expect("accepted 6", "end");

      // The new history overtakes the old one, so the numbers alone would look right.
      NassauClient successor = gateway.logIn("alice", "", 0);
      successor.expect("accepted 4");
      count(successor, 4, 7);
      gateway.logIn("alice", traderToken, 6).expect("rejected S");
      gateway.logIn("md", tokenAfterBackup, 6).expect("accepted 6", "end");
      gateway.logIn("md", tokenInBackup, 4).expect("accepted 4", "K 4", "K 5");
    }
  }

  @Test
  void shouldStopTheClientsOfAnUnrelatedClusterWithTheSameEpochs() throws IOException {
    stop();
    directory = directory.resolve("new");
    start(Map.of());
    count(gateway.open("alice", 1), 1, 7);

    gateway.logIn("alice", traderToken, 6).expect("rejected S");
    expectWrongToken("md", tokenAfterBackup, 6);
  }

  @Test
  @SuppressWarnings("try") // the node only needs to run
  void shouldStopAnIdleSubscriberWhoseOutputsAForcedPromotionHasLost() throws Exception {
    NassauClient idle = gateway.open("md", 6);
    int stale = 1 - pair.primary();
    pair.kill(stale);
    NassauClient trader = gateway.logIn("bob", "", 1);
    trader.expect("accepted 1");
    trader.add(1, 1);
    idle.expect("K 6");
    gateway.slowDown(); // no timeout ends the connection instead
    Settings watchdog = pair.settings().with(Setting.DIR, directory.resolve("cluster/watchdog"));
    Settings node = node("cluster", stale);
    pair.close();

    try (Watchdog arbiter = Watchdog.launch(watchdog);
        Replica promoted = launch(node)) {
      Await.COMMANDS.until(
          "the promotion", () -> arbiter.force(stale).handle((view, e) -> e == null).join());
      idle.expect("end");
      idle.close();
      gateway.awaitLogged("SUBSCRIPTION_STOPPED: history differs from output 6 on");
    }
  }

  @Test
  @SuppressWarnings("try") // the node only needs to run
  void shouldStartANewSessionOfTheFeedAfterAForcedPromotion() throws Exception {
    int stale = 1 - pair.primary();
    try (RunningFeed feed = new RunningFeed(pair.settings());
        DatagramChannel asker = RunningFeed.open("127.0.0.1")) {
      pair.kill(stale);
      gateway.open("bob", 1).add(1, 1);
      RunningFeed.Received lost = feed.awaitMessages();
      assertEquals(List.of("8:6"), lost.messages());
      Settings watchdog = pair.settings().with(Setting.DIR, directory.resolve("cluster/watchdog"));
      Settings node = node("cluster", stale);
      pair.close();

      try (Watchdog arbiter = Watchdog.launch(watchdog);
          Replica promoted = launch(node)) {
        Await.COMMANDS.until(
            "the promotion", () -> arbiter.force(stale).handle((view, e) -> e == null).join());
        assertEquals(6, feed.await(packet -> !packet.session().equals(lost.session())).number());
        gateway.open("bob", 1).add(1, 10);

        RunningFeed.Received next = feed.awaitMessages();
        assertNotEquals(lost.session(), next.session());
        assertEquals(List.of("8:15"), next.messages());
        assertContains(feed.log.toString(), "FEED_SESSION_CHANGED: Session " + next.session());
        assertEquals(List.of("8:4", "8:5"), feed.ask(asker, 4, 2).messages());
      }
    }
  }

  @Test
  @SuppressWarnings("try") // the processes only need to run
  void shouldStartANewSessionOfTheFeedAfterARestore() throws IOException {
    try (RunningFeed feed = new RunningFeed(pair.settings())) {
      String before = feed.await(packet -> true).session();
      Settings watchdog = restore();
      try (Watchdog arbiter = Watchdog.launch(watchdog);
          Replica one = launch(node("restored", 0));
          Replica other = launch(node("restored", 1))) {
        assertEquals(4, feed.await(packet -> !packet.session().equals(before)).number());
      }
    }
  }
}
