package io.hotpair.engine.exchange;

import static io.hotpair.engine.exchange.Messages.ALICE;
import static io.hotpair.engine.exchange.Messages.BOB;
import static io.hotpair.engine.exchange.Messages.CAROL;
import static io.hotpair.engine.exchange.Messages.FORBIDDEN;
import static io.hotpair.engine.exchange.Messages.buy;
import static io.hotpair.engine.exchange.Messages.cancel;
import static io.hotpair.engine.exchange.Messages.halt;
import static io.hotpair.engine.exchange.Messages.reduce;
import static io.hotpair.engine.exchange.Messages.replace;
import static io.hotpair.engine.exchange.Messages.resume;
import static io.hotpair.engine.exchange.Messages.top;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.exchange.ExchangeGateway.Client;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the exchange on a real pair with keys, behind a real gateway. Alice always reconnects in
 * time, and her bid of 1 must stay. Carol leaves, and her bid of 10 must go. Bob breaks the rules.
 */
@Tag("slow")
class ExchangeRecoveryTest {
  private static final Await PATIENT = Await.COMMANDS.within(Duration.ofMinutes(1));

  @TempDir private Path directory;
  private TestPair pair;
  private Settings cluster;
  private ExchangeGateway gateway;
  private Client alice;
  private Client bob;
  private Client ops;

  private static ReplicatedService newService() {
    return new ExchangeService(List.of("alice", "bob", "carol", "dave"), Duration.ofSeconds(3));
  }

  @BeforeEach
  void start() throws IOException {
    List<String> clientKeys = List.of("gateway " + KeyFile.newKey(), "retail " + KeyFile.newKey());
    KeyFile.write(directory.resolve("cluster.key"), List.of(KeyFile.newKey()));
    KeyFile.write(directory.resolve("gateway.key"), clientKeys.subList(0, 1));
    KeyFile.write(directory.resolve("retail.key"), clientKeys.subList(1, 2));
    KeyFile.write(directory.resolve("clients"), clientKeys);
    pair =
        TestPair.of(ExchangeRecoveryTest::newService)
            .set(Setting.DIR, directory.resolve("cluster"))
            .set(Setting.KEY_FILE, directory.resolve("cluster.key"))
            .set(Setting.CLIENT_KEYS, directory.resolve("clients"))
            .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
            .set(Setting.SESSION_TIMEOUT_MS, 6_000)
            .set(Setting.DIGEST_INTERVAL, 1) // a snapshot is taken only at a digest
            .set(Setting.SNAPSHOT_INTERVAL_S, 1)
            .set(Setting.SNAPSHOT_PRIMARY_FACTOR, 1);
    cluster = pair.start().settings();
    connect();
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(gateway, pair);
  }

  @Test
  void shouldKeepItsRulesThroughAFailoverASnapshotRestartAndARestore() throws IOException {
    assertEquals("ACCEPTED", alice.send(buy(ALICE, 1)));
    failOverDuringTheGracePeriod();
    restartBothNodesFromSnapshots();
    restoreWithTheSessionsOpen();
  }

  private void failOverDuringTheGracePeriod() throws IOException {
    Client carol = placeCarolsBidAndHalt();
    reconnectAlice();
    int primary = pair.primary();
    long before = pair.replica(primary).applied();
    carol.close();
    Await.await("the session's end", () -> pair.replica(primary).applied() > before);
    pair.kill(primary);
    assertRules();
    pair.restart(primary);
    pair.awaitHot();
  }

  private void restartBothNodesFromSnapshots() throws IOException {
    Client carol = placeCarolsBidAndHalt();
    long halted = pair.replica(pair.primary()).applied();
    int standby = 1 - pair.primary();
    for (int id : List.of(standby, 1 - standby)) {
      PATIENT.until("a snapshot", () -> lastEvent(id, "snapshot") >= halted);
      pair.restart(id);
      pair.awaitHot();
      assertTrue(lastEvent(id, "restored") >= halted, "the state comes from the snapshot");
    }
    assertEquals("bid 11", carol.send(top()));
    reconnectAlice();
    carol.close();
    assertRules();
  }

  @SuppressWarnings("try") // the watchdog only needs to run
  private void restoreWithTheSessionsOpen() throws IOException {
    placeCarolsBidAndHalt();
    pair.awaitLevel();
    Path copy = directory.resolve("backup");
    try (Backup backup = Backup.open(new BackupContext().settings(node("cluster", 0)).to(copy))) {
      backup.run();
    }
    stop();
    Settings watchdog = cluster.with(Setting.DIR, directory.resolve("restored/watchdog"));
    Settings first = node("restored", 0);
    Settings second = node("restored", 1);
    Restore.run(new RestoreContext().from(copy).node(first).node(second).watchdog(watchdog));

    try (Watchdog arbiter = Watchdog.launch(watchdog);
        Replica one = launch(first);
        Replica other = launch(second)) {
      Await.await("a pair", () -> one.role() == ReplicaRole.HOT || other.role() == ReplicaRole.HOT);
      connect(); // Carol does not return, so her restored session times out.
      assertEquals("bid 11", bob.send(top()));
      assertRules();
      assertOtherKeyIsTurnedAway();
      assertEquals("CANCELLED", alice.send(cancel(ALICE)));
    }
  }

  private Client placeCarolsBidAndHalt() throws IOException {
    Client carol = gateway.logIn("carol");
    assertEquals("ACCEPTED", carol.send(buy(CAROL, 10)));
    assertEquals("HALTED", ops.send(halt()));
    return carol;
  }

  /** Alice leaves before Carol, so a grace period that kept running would end before Carol's. */
  private void reconnectAlice() throws IOException {
    alice.close();
    alice = gateway.logIn("alice");
  }

  private void assertRules() throws IOException {
    for (byte[] operation :
        List.of(cancel(ALICE), reduce(ALICE, 1), replace(ALICE, BOB, 1), halt(), resume())) {
      assertEquals(FORBIDDEN, bob.send(operation));
    }
    assertEquals("SYMBOL_HALTED", bob.send(buy(BOB, 100)));
    assertEquals("RESUMED", ops.send(resume()));
    assertEquals("bid 1", PATIENT.state(() -> bob.send(top()), bid -> !bid.equals("bid 11")));
    assertEquals("REPLACED", alice.send(replace(ALICE, ALICE, 1)));
  }

  private void assertOtherKeyIsTurnedAway() throws IOException {
    try (ExchangeGateway other = newGateway("retail.key")) {
      Client dave = other.logIn("dave");
      assertEquals(FORBIDDEN, dave.send(top()));
      assertContains(dave.awaitEnd(), "CLOSED_BY_SERVICE");
    }
  }

  private void connect() throws IOException {
    gateway = newGateway("gateway.key");
    alice = gateway.logIn("alice");
    bob = gateway.logIn("bob");
    ops = gateway.logIn("ops");
  }

  private ExchangeGateway newGateway(String key) throws IOException {
    return new ExchangeGateway(cluster.with(Setting.KEY_FILE, directory.resolve(key)));
  }

  private Settings node(String parent, int id) {
    Path own = directory.resolve(parent).resolve("node-" + id);
    return cluster.with(Setting.NODE_ID, id).with(Setting.DIR, own);
  }

  private static Replica launch(Settings node) {
    return Replica.launch(
        new ReplicaContext().settings(node).serviceFactory(ExchangeRecoveryTest::newService));
  }

  /** Returns the sequence in a node's latest event with this name, or 0 if there is none. */
  private long lastEvent(int nodeId, String event) throws IOException {
    Path log = directory.resolve("cluster/node-" + nodeId + "/events.jsonl");
    return Files.readAllLines(log).stream()
        .filter(line -> line.contains("\"event\":\"" + event + "\"") && line.endsWith("}"))
        .mapToLong(line -> (Long) JsonReader.object(line).get("sequence"))
        .reduce(0, (earlier, later) -> later);
  }
}
