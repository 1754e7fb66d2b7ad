package io.hotpair.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.engine.watchdog.WatchdogContext;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that programs written for the first release still compile unchanged and behave the same.
 */
@Tag("slow")
class ReleasedProgramsTest {
  private static final int OPERATIONS = 5_000;

  @TempDir Path directory;
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private EventLog events;

  @BeforeEach
  void openEvents() throws IOException {
    events = EventLog.open(directory.resolve("events.jsonl"), "pair");
  }

  @AfterEach
  void closeEvents() {
    events.close();
    assertEquals(List.of(), failures);
  }

  private static Settings settings(String nodes) {
    return Settings.defaults()
        .with(Setting.NODES, nodes)
        .with(Setting.IDLE, "backoff")
        .with(Setting.PATIENCE_FLOOR_US, 5_000_000) // A busy machine must not cause a failover.
        .with(Setting.SNAPSHOT_OPERATIONS, OPERATIONS / 2)
        .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow());
  }

  private Settings in(Settings settings, String name) {
    return settings.with(Setting.DIR, directory.resolve(name));
  }

  private Watchdog watchdog(Settings settings) {
    return Watchdog.launch(
        new WatchdogContext()
            .settings(in(settings, "watchdog").with(Setting.REGISTER_CREATE, true))
            .eventLog(events)
            .failureHandler(failures::add));
  }

  private Replica node(Settings settings, int nodeId, Supplier<ReplicatedService> services) {
    return NodeSample.launch(
        in(settings, "node-" + nodeId), nodeId, services, events, failures::add);
  }

  @Test
  void shouldEmbedANodeThatAnswersItsOwnProcess() {
    Settings settings = settings("0=127.0.0.1");
    try (Watchdog watchdog = watchdog(settings)) {
      assertEquals(OPERATIONS, EmbedSample.run(in(settings, "node-0"), OPERATIONS));
      assertTrue(watchdog.isRunning());
    }
  }

  @Test
  void shouldAnswerAClientFromAPairWhoseJournalsReplayToOneState() {
    Settings settings = settings("0=127.0.0.1,1=127.0.0.1");
    long last;
    try (Watchdog watchdog = watchdog(settings);
        Replica first = node(settings, 0, TallyService::new);
        Replica second = node(settings, 1, TallyService::new)) {
      Await.BUSY.until("one node is the primary, the other one hot", () -> isPair(first, second));
      assertEquals(OPERATIONS, ClientSample.run(settings, OPERATIONS));
      Await.BUSY.until(
          "both have applied all",
          () -> first.applied() == second.held() && second.applied() == first.held());
      int hot = first.role() == ReplicaRole.HOT ? 0 : 1;
      Await.BUSY.until("the hot node has a snapshot", () -> hasSnapshot(hot));
      last = first.applied();
      assertEquals(
          NodeSample.digestAt(journal(hot), last, new TallyService()),
          NodeSample.digestFromSnapshot(journal(hot), last, new TallyService()));
      assertTrue(watchdog.isRunning());
    }
    TallyService tally = new TallyService();
    assertEquals(
        NodeSample.digestAt(journal(0), last, tally),
        NodeSample.digestAt(journal(1), last, new TallyService()));
    assertEquals(OPERATIONS, tally.digest());
  }

  private static boolean isPair(Replica first, Replica second) {
    return (first.role() == ReplicaRole.PRIMARY && second.role() == ReplicaRole.HOT)
        || (first.role() == ReplicaRole.HOT && second.role() == ReplicaRole.PRIMARY);
  }

  private Path journal(int nodeId) {
    return directory.resolve("node-" + nodeId);
  }

  private boolean hasSnapshot(int nodeId) {
    return ReplayStart.newest(journal(nodeId), Long.MAX_VALUE, Long.MAX_VALUE).isPresent();
  }

  @Test
  void shouldShowABookAsItStood() {
    Settings settings = settings("0=127.0.0.1");
    try (Watchdog watchdog = watchdog(settings);
        Replica node = node(settings, 0, OrderBookService::new)) {
      bid(settings, 100, 101);
      assertTrue(watchdog.isRunning());
      String told = ReplaySample.bestBidAt(journal(0), node.applied());
      assertTrue(told.contains("\"status\":\"ACCEPTED\",\"symbol\":0,\"id\":101"), told);
      assertTrue(told.endsWith("best bid 7 at 101"), told);
    }
  }

  /** Offers an order for each price, with the price as its id. */
  private static void bid(Settings settings, long... prices) {
    AnswerListener listener =
        new AnswerListener() {
          @Override
          public void onAnswer(
              long clientSequence,
              long sequence,
              int nodeId,
              DirectBuffer buffer,
              int offset,
              int length) {}

          @Override
          public void onSessionLost(String reason) {
            throw new IllegalStateException(reason);
          }
        };
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    OrderCommands commands = new OrderCommands();
    try (HotpairClient client =
        HotpairClient.connect(new ClientContext().settings(settings).listener(listener))) {
      client.awaitOpen(10_000);
      for (long price : prices) {
        int length = commands.newOrder(bytes, 0, 0, price, Side.BUY, OrderType.LIMIT, price, 7);
        Await.BUSY.until("room", () -> client.poll() >= 0 && client.offer(bytes, 0, length) > 0);
      }
      Await.BUSY.until("every answer", () -> client.poll() >= 0 && client.unanswered() == 0);
    }
  }
}
