package io.hotpair.engine.lab.drill;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.QueryPosition;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.DepthDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.PriceLevelDecoder;
import io.hotpair.engine.orderbook.sbe.QueryDepthEncoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Java and a Python subscriber start from a book of several pages, under load and through a
 * failover.
 */
class LateSubscriberIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int SYMBOL = 1;

  /** A level of this symbol marks the end of the load. */
  private static final int LAST_SYMBOL = 2;

  private static final int MIDDLE = 10_000;

  @TempDir private Path directory;
  private final OrderBookService reference = new OrderBookService();
  private final AtomicLong answered = new AtomicLong();

  /** The quantities by price. A bid's price is negated. */
  private final Map<Long, Long> levels = new TreeMap<>();

  private final CompletableFuture<Void> isComplete = new CompletableFuture<>();
  private volatile boolean isEnding;

  @Test
  @SuppressWarnings("try") // an interrupt fails the test anyway
  void shouldBuildTheBookOfTheService() throws Exception {
    assumeTrue(Program.succeeds("python3", "--version"), "needs Python");
    try (ProcessPair pair = new ProcessPair(directory.resolve("pair"), Settings.defaults());
        Processes processes = new Processes(directory)) {
      pair.startAll();
      Settings settings = pair.site().clientSettings();
      String port = startGateway(settings, processes);
      try (AsyncClient trader = AsyncClient.connect(settings);
          AsyncClient screen = AsyncClient.connect(settings)) {
        CompletableFuture<Void> load =
            CompletableFuture.runAsync(() -> trade(trader), task -> new Thread(task).start());
        awaitOrders(6_000);
        Process python =
            processes.start(
                "python",
                Program.of("python3", "-B", "engine/tools/src/test/python/late_subscriber.py", port)
                    .env("PYTHONPATH", "docs/gateway")
                    .in(TestFiles.HOME));
        join(screen);
        pair.await(
            "Python has joined",
            () -> processes.output("python").contains("joined") || !python.isAlive());
        ProcessHandle primary =
            ProcessHandle.of(pair.fleet().process(Site.nameOf(pair.observer().primary())).pid())
                .orElseThrow();
        primary.destroyForcibly();
        primary.onExit().join();
        awaitOrders(2_000);
        isEnding = true;
        load.join();
        isComplete.get(2, TimeUnit.MINUTES);
      }
      processes.awaitSuccess("python");
      Map<Long, Long> expected = new TreeMap<>();
      for (Side side : List.of(Side.BUY, Side.SELL)) {
        reference
            .view()
            .forEachLevel(
                SYMBOL,
                side,
                Integer.MAX_VALUE,
                (price, quantity, orders) -> expected.put(key(side, price), quantity));
      }
      assertEquals(expected, levels);
      assertContains(processes.output("python"), expected.toString().replace("=", ": "));
    }
  }

  private String startGateway(Settings settings, Processes processes) throws IOException {
    Path config = directory.resolve("gateway.properties");
    settings
        .with(Setting.GATEWAY_USERS, "md=stream:book")
        .with(Setting.GATEWAY_QUERY_USERS, "md")
        .with(Setting.GATEWAY_LISTEN, "127.0.0.1:0")
        .with(Setting.GATEWAY_STATUS_LISTEN, "127.0.0.1:0")
        .store(config);
    processes.start("gateway", Program.of(CommandRun.launcher(), "gateway", "--config", config));
    String output =
        Await.PROCESSES.state(() -> processes.output("gateway"), text -> text.contains("/status"));
    return output.replaceFirst("(?s).*listens on \\S+:(\\d+),.*", "$1");
  }

  private void awaitOrders(int more) {
    long wanted = answered.get() + more;
    Await.PROCESSES.state(answered::get, count -> count >= wanted);
  }

  /** Most levels change only once, so that no later output repairs a missed one. */
  private void trade(AsyncClient trader) {
    Random random = new Random(1);
    OrderCommands commands = new OrderCommands();
    ExpandableArrayBuffer order = new ExpandableArrayBuffer();
    long id = 1;
    for (; !isEnding; id++) {
      Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
      long price = MIDDLE + key(side, random.nextInt(-300, MIDDLE));
      int length =
          id % 4 == 0
              ? commands.cancelOrder(order, 0, random.nextLong(id))
              : commands.newOrder(
                  order, 0, SYMBOL, id, side, OrderType.LIMIT, price, random.nextInt(1, 99));
      CompletableFuture<Response> answer = submit(trader, order, length);
      if (id % 10 == 0) {
        answered.set(answer.join().clientSequence());
      }
    }
    submit(
            trader,
            order,
            commands.newOrder(order, 0, LAST_SYMBOL, id, Side.BUY, OrderType.LIMIT, 1, 1))
        .join();
  }

  private CompletableFuture<Response> submit(
      AsyncClient trader, ExpandableArrayBuffer order, int length) {
    reference.onOperation(new BytesOperation().wrap(order, 0, length), new ExpandableArrayBuffer());
    return trader.submit(Arrays.copyOf(order.byteArray(), length), TIMEOUT);
  }

  private void join(AsyncClient screen) {
    List<QueryPosition> positions = new ArrayList<>();
    DepthDecoder depth = new DepthDecoder();
    Side side = Side.BUY;
    long price = 0;
    do {
      byte[] query = new byte[MessageHeaderDecoder.ENCODED_LENGTH + QueryDepthEncoder.BLOCK_LENGTH];
      new OrderCommands().queryDepth(new UnsafeBuffer(query), 0, SYMBOL, side, price);
      Response page = screen.queryWithPosition("book", query, TIMEOUT).join();
      positions.add(page.position());
      depth.wrapAndApplyHeader(page.buffer(), 0, new MessageHeaderDecoder());
      for (DepthDecoder.LevelsDecoder level : depth.levels()) {
        side = level.side();
        price = level.price();
        assertNull(levels.put(key(side, price), level.quantity()));
      }
    } while (depth.last() == BooleanType.NO);
    assertTrue(positions.size() > 2 && positions.get(0).number() > 4_000, positions::toString);
    screen.subscribe(
        new FollowerContext().streamName("book").after(positions.get(0)).listener(this::onLevel));
  }

  private void onLevel(Output output) {
    PriceLevelDecoder level =
        new PriceLevelDecoder()
            .wrapAndApplyHeader(output.buffer(), output.offset(), new MessageHeaderDecoder());
    if (level.symbolId() == LAST_SYMBOL) {
      isComplete.complete(null);
    } else {
      levels.compute(
          key(level.side(), level.price()),
          (price, old) -> level.quantity() == 0 ? null : level.quantity());
    }
  }

  private static long key(Side side, long price) {
    return side == Side.BUY ? -price : price;
  }
}
