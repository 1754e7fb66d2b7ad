package io.hotpair.engine.operator.commands;

import static io.hotpair.engine.cli.CommandRun.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.Await;
import io.hotpair.testing.StrictListener;
import io.hotpair.testing.TestFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code hotpair follow} prints a cluster's outputs. */
class FollowCommandTest implements StrictListener {
  private static final long OWNER = 7;

  @TempDir private Path directory;
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  private final OrderCommands commands = new OrderCommands();

  private Settings settings() {
    return Settings.defaults()
        .with(Setting.IDLE, "wait")
        .with(Setting.NODES, "0=127.0.0.1")
        .with(Setting.PORT_BASE, FreePorts.findBase())
        .with(Setting.REGISTER_CREATE, true)
        .with(Setting.DIR, directory);
  }

  /** Places two sell orders for an owner, and a matching buy order for each. */
  private void trade(Settings settings) {
    ClientContext context = new ClientContext().settings(settings).listener(this);
    try (HotpairClient client = HotpairClient.connect(context)) {
      client.awaitOpen(30_000);
      for (int i = 0; i < 2; i++) {
        long price = 100 - i;
        offer(
            client,
            commands.newOrder(
                operation, 0, OWNER, 3, 10 + i, Side.SELL, OrderType.LIMIT, price, 5));
        offer(
            client,
            commands.newOrder(operation, 0, 3, 20 + i, Side.BUY, OrderType.LIMIT, price, 2));
      }
    }
  }

  private void offer(HotpairClient client, int length) {
    Await.await("room", client::poll, () -> client.offer(operation, 0, length) >= 0);
    Await.await("the answer", client::poll, () -> client.unanswered() == 0);
  }

  private static CommandRun follow(Settings settings, String... options) {
    List<String> arguments = new ArrayList<>(List.of("follow"));
    for (Setting setting : List.of(Setting.IDLE, Setting.NODES, Setting.PORT_BASE)) {
      arguments.addAll(List.of("--set", setting.key() + "=" + settings.get(setting)));
    }
    arguments.addAll(List.of(options));
    return CommandRun.of(arguments.toArray(String[]::new));
  }

  @Test
  @Tag("slow")
  void shouldPrintTheOutputsOfStreamsAndOwners() {
    Settings settings = settings();
    String position = directory.resolve("position").toString();
    try (Watchdog watchdog = Watchdog.launch(settings);
        Replica replica =
            Replica.launch(
                new ReplicaContext().settings(settings).serviceFactory(OrderBookService::new))) {
      assertTrue(watchdog.isRunning());
      Path early = directory.resolve("early");
      try (StreamFollower follower =
          StreamFollower.follow(
              new FollowerContext()
                  .settings(settings)
                  .streamName("trades")
                  .fromNow()
                  .positionFile(early)
                  .listener(output -> {}))) {
        Await.await("a response", follower::poll, follower::isConnected);
      }
      assertTrue(TestFiles.text(early).startsWith("0".repeat(19)), "the start of an empty stream");
      trade(settings);
      assertTrue(replica.applied() > 0);
      long epoch = replica.status().view().epoch();

      CommandRun resumed = follow(settings, "trades", "--count=1", "--position-file=" + early);
      assertTrue(resumed.out().startsWith("1 e" + epoch + " "), resumed.out());

      CommandRun first =
          follow(settings, "trades", "--from", "1", "--count", "1", "--position-file", position);
      assertEquals(0, first.exitCode(), first.err());
      assertEquals(1, first.out().lines().count(), first.out());
      assertTrue(
          first
              .out()
              .matches(
                  "1 e"
                      + epoch
                      + " 20\\S+Z \\{\"output\":\"trade\",\"symbol\":3,\"price\":100,\"quantity\":2,"
                      + "\"maker\":10,\"taker\":20,\"takerSide\":\"BUY\"}\n"),
          first.out());
      CommandRun next =
          follow(settings, "trades", "--json", "--count", "1", "--position-file", position);
      Map<String, Object> trade = JsonReader.object(next.out().strip());
      assertEquals(2L, trade.get("number"), next.out());
      assertEquals(99L, ((Map<?, ?>) trade.get("output")).get("price"), next.out());

      CommandRun told =
          follow(settings, "--owner", Long.toString(OWNER), "--from", "2", "--count", "1");
      assertTrue(told.out().startsWith("2 e" + epoch + " "), told.out() + told.err());
      assertTrue(told.out().contains("\"event\":\"FILLED\",\"symbol\":3,\"id\":11"), told.out());

      CommandRun other =
          follow(settings, "trades", "--from=1", "--count=2", "--set", "hotpair.service=risk");
      assertEquals(2, other.out().lines().filter(line -> line.contains("{\"hex\":")).count());
      assertEquals(1, other.err().lines().count(), other.err());
      assertTrue(other.err().contains("not an output of the service 'risk'"), other.err());

      assertRefused(1, follow(settings, "prices"), "The streams are [trades, book, executions]");
      assertRefused(
          1, follow(settings, "book", "--position-file", position), "holds a position for trades");
    }
  }

  @Test
  @Tag("slow")
  void shouldLeaveAnOwnerToTheSubscriberThatUsesIt() {
    Settings settings = settings();
    try (Watchdog _ = Watchdog.launch(settings);
        Replica _ =
            Replica.launch(
                new ReplicaContext().settings(settings).serviceFactory(OrderBookService::new));
        StreamFollower trader =
            StreamFollower.follow(
                new FollowerContext().settings(settings).owner(OWNER).listener(output -> {}))) {
      Await.await("a response", trader::poll, trader::isConnected);

      var run = CompletableFuture.supplyAsync(() -> follow(settings, "--owner=" + OWNER));
      Await.await("the command's end", trader::poll, run::isDone);

      assertRefused(1, run.join(), "another client has claimed owner " + OWNER);
      trade(settings);
      Await.await("the owner's outputs", trader::poll, () -> trader.number() >= 2);
    }
  }

  @Test
  void shouldRefuseNonsense() {
    assertEquals(2, CommandRun.of("follow").exitCode());
    assertEquals(2, CommandRun.of("follow", "trades", "--owner", "7").exitCode());
    assertEquals(2, CommandRun.of("follow", "trades", "--from", "0").exitCode());
    assertEquals(2, CommandRun.of("follow", "--owner", "-1").exitCode());
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    assertTrue(length > 0);
  }
}
