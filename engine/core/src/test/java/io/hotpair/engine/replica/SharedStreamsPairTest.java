package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.session.SessionName;
import io.hotpair.testing.Await;
import io.hotpair.testing.EmptySnapshots;
import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sessions and subscribers of one polled driver share their streams to a real pair (G3). */
@Tag("slow")
class SharedStreamsPairTest {
  private static final String STREAM = "echo";
  private static final long TIMEOUT_MS = 4_000;

  /** An output length that makes the service close the session. */
  private static final int CLOSE = -1;

  @TempDir private Path directory;
  @TempDir private Path memory;
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final List<IntSupplier> polled = new ArrayList<>();
  private final Set<Long> closed = ConcurrentHashMap.newKeySet();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private PairHarness pair;
  private ClientDriver driver;

  /** An operation is the length of its answer, and the length of its output, if any. */
  private final class Sizes implements EmptySnapshots {
    private ServiceContext context;
    private Outputs outputs;

    @Override
    public void onSessionClose(long sessionId, long timestampNs) {
      closed.add(sessionId);
    }

    @Override
    public void onStart(ServiceContext context) {
      this.context = context;
      outputs = context.outputs(STREAM);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      int length = operation.buffer().getInt(operation.offset());
      int outputLength = operation.buffer().getInt(operation.offset() + Integer.BYTES);
      if (outputLength > 0) {
        outputs.buffer().setMemory(0, outputLength, (byte) 1);
        outputs.toStream(1, outputLength);
      } else if (outputLength == CLOSE) {
        context.closeSession(operation.sessionId());
      }
      answer.setMemory(0, length, (byte) 1);
      return length;
    }
  }

  private final class Trader implements AnswerListener {
    final HotpairClient client;
    final IntSupplier poll;
    long answers;
    long bytes;
    String end;
    Runnable onAnswer = () -> {};
    Runnable wakeUp = () -> {};

    Trader(SessionName name) {
      client =
          HotpairClient.connect(
              new ClientContext()
                  .settings(pair.settings(0))
                  .driver(driver)
                  .sessionName(name)
                  .wakeUp(() -> wakeUp.run())
                  .listener(this));
      poll = client::poll;
      opened.add(client);
      polled.add(poll);
    }

    void offer(int answerLength, int outputLength) {
      UnsafeBuffer operation = new UnsafeBuffer(new byte[2 * Integer.BYTES]);
      operation.putInt(0, answerLength);
      operation.putInt(Integer.BYTES, outputLength);
      await("there is room", () -> client.offer(operation, 0, operation.capacity()) > 0);
    }

    void roundTrips(int count, int outputLength) {
      for (int i = 0; i < count; i++) {
        offer(8, outputLength);
        await("the answer arrives", () -> client.unanswered() == 0);
      }
    }

    @Override
    public void onAnswer(
        long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
      assertEquals(++answers, number);
      bytes += length;
      onAnswer.run();
    }

    @Override
    public void onQueryRefused(long query, String reason) {
      // A query only serves to send a batch.
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      end = "fenced";
    }

    @Override
    public void onSessionLost(String reason) {
      end = reason;
    }
  }

  private void start(String channel, long timeoutMs) {
    pair =
        new PairHarness(
            directory,
            channel,
            2,
            () -> new Sizes(),
            settings ->
                settings
                    .with(Setting.AERON_DIR, memory)
                    .with(Setting.SESSION_TIMEOUT_MS, timeoutMs));
    pair.startAll();
    Await.await("the pair is redundant", pair::isWhole);
    driver = ClientDriver.launchPolled(pair.settings(0), errors::add);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(opened);
    CloseHelper.closeAll(driver, pair);
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.await(
        what,
        () -> driver.poll() + polled.stream().mapToInt(IntSupplier::getAsInt).sum(),
        condition);
  }

  private StreamFollower subscribe(OutputListener listener) {
    StreamFollower follower =
        StreamFollower.follow(
            new FollowerContext()
                .settings(pair.settings(0))
                .driver(driver)
                .streamName(STREAM)
                .listener(listener));
    opened.add(follower);
    return follower;
  }

  /** Returns the files of the streams that a node sends or receives. */
  private Set<Path> streamsOf(int nodeId, String kind) throws IOException {
    try (Stream<Path> drivers = Files.list(memory)) {
      Path own =
          drivers
              .filter(path ->
                  Files.isDirectory(path)
                      && path.getFileName().toString().contains("node-" + nodeId))
              .findFirst()
              .orElseThrow();
      try (Stream<Path> files = Files.list(own.resolve(kind))) {
        return files.collect(Collectors.toSet());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"multicast", "unicast"})
  void shouldOpenNoStreamForFurtherClientsOrInAFailover(String channel) throws IOException {
    start(channel, 30_000);
    int standby = 1 - pair.primary();
    long[] outputs = {0};
    new Trader(null).roundTrips(1, 8);
    polled.add(subscribe(output -> outputs[0]++)::poll);
    await("the first subscriber is served", () -> outputs[0] == 1);
    // The node's own streams are two for control, one for records and one for catch-up.
    await(
        "the standby sends answers and outputs",
        () -> streamsOf(standby, "publications").size() == 4 + 2);
    int received = streamsOf(standby, "images").size();

    List<Trader> traders = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      traders.add(new Trader(null));
      polled.add(subscribe(output -> outputs[0]++)::poll);
      driver.poll();
    }
    traders.forEach(trader -> trader.offer(8, 8));
    await("all have all outputs", () -> outputs[0] == 101 * 101);
    CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> pair.stop(1 - standby));
    await("the primary has stopped", stop::isDone);
    stop.join();
    traders.forEach(trader -> trader.offer(8, 8));
    await("all are answered", () -> traders.stream().allMatch(trader -> trader.answers == 2));
    await("all have the later outputs", () -> outputs[0] == 101 * 201);

    // After a stall of this thread, the node replaces the driver's streams, and the old ones
    // linger.
    await(
        "the number of streams has not grown",
        () ->
            streamsOf(standby, "publications").size() == 4 + 2
                && streamsOf(standby, "images").size() <= received);
  }

  /** No session acknowledges in time by itself, because it has only one operation in flight. */
  @Test
  void shouldAcknowledgeTheAnswersOfAllSessionsTogether() {
    start("multicast", 120_000);
    List<Trader> traders = Stream.generate(() -> new Trader(null)).limit(200).toList();
    LongSupplier second = () -> traders.stream().mapToLong(t -> t.client.secondAnswers()).sum();
    await(
        "fewer than half of a round's answers arrive twice",
        () -> {
          long before = second.getAsLong();
          for (int turn = 0; turn < 3; turn++) {
            traders.forEach(trader -> trader.roundTrips(1, 0));
          }
          return second.getAsLong() - before < 3L * traders.size() / 2;
        });

    int primary = pair.primary();
    traders.forEach(trader -> trader.offer(8, 0));
    CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> pair.stop(primary));
    await("the primary has stopped", stop::isDone);
    stop.join();
    await("all are answered", () -> traders.stream().allMatch(t -> t.client.unanswered() == 0));
  }

  @Test
  void shouldEndTheWaitOfAnApplicationsSelector() throws IOException {
    start("unicast", 120_000);
    try (Selector selector = Selector.open()) {
      assertFalse(driver.endWaitsOf(selector), "nothing can arrive without a client");
      Trader trader = new Trader(null);
      trader.roundTrips(1, 0);
      trader.offer(8, 0);
      while (trader.client.unanswered() > 0) {
        if (driver.poll() + trader.client.poll() == 0) {
          assertTrue(driver.endWaitsOf(selector));
          assertTrue(selector.select(key -> assertNull(key.attachment()), 60_000) > 0);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"4096, 2000", "400, 30000", "12, 1000000"})
  void shouldServeOthersBesideASessionThatIsNotPolled(int count, int answerLength) {
    start("multicast", 120_000);
    Trader sleeper = new Trader(null);
    Trader other = new Trader(null);
    sleeper.roundTrips(1, 0);
    polled.remove(sleeper.poll);
    for (int i = 0; i < count; i++) {
      sleeper.offer(answerLength, 0);
    }
    sleeper.client.query(new UnsafeBuffer(new byte[0]), 0, 0); // sends the last batch

    other.roundTrips(200, 0);
    assertEquals(1, sleeper.answers);

    polled.add(sleeper.poll);
    await("the sleeper has all answers", () -> sleeper.answers == 1 + count);
    assertEquals(8 + (long) count * answerLength, sleeper.bytes);
  }

  @Test
  void shouldHoldASubscribersOutputsBackOnTheNodesWhileItIsNotPolled() {
    start("multicast", 30_000);
    long[] received = {0, 0, 0};
    StreamFollower slow =
        StreamFollower.follow(
            new FollowerContext()
                .settings(pair.settings(0))
                .driver(driver)
                .streamName(STREAM)
                .wakeUp(() -> received[2]++)
                .listener(output -> assertEquals(++received[0], output.number())));
    opened.add(slow);
    polled.add(slow::poll);
    Trader trader = new Trader(null);
    trader.roundTrips(1, 8);
    await("the subscriber is served", () -> received[0] == 1);
    polled.remove(0);

    polled.add(subscribe(output -> assertEquals(++received[1], output.number()))::poll);
    received[2] = 0;
    trader.roundTrips(400, 20_000);
    await("the other subscriber has all outputs", () -> received[1] == 401);
    assertTrue(received[2] < 200, received[2] + " of 800 copies have reached the slow subscriber");

    polled.add(slow::poll);
    await("the slow subscriber has all outputs", () -> received[0] == 401);
  }

  @Test
  void shouldDeliverShortAnswersThatALongAnswerAndTheCloseNoticeOvertake() {
    start("unicast", 30_000);
    Trader first = new Trader(null);
    first.offer(40_000, 0);
    await("the stream for long answers is open", () -> first.answers == 1);
    for (int i = 0; i < 10; i++) {
      Trader trader = new Trader(null);
      for (int j = 0; j < 5; j++) {
        trader.offer(30_000, 0);
      }
      trader.offer(40_000, CLOSE);
      await("the session has ended", () -> trader.end != null);
      assertEquals("the service closed the session", trader.end);
      assertEquals(6, trader.answers);
    }
  }

  @Test
  void shouldConnectWhileTheLastClientLeavesAfterClosingInItsCallback() {
    start("unicast", 30_000);
    for (int i = 0; i < 60; i++) {
      polled.clear();
      Trader trader = new Trader(null);
      trader.onAnswer = trader.client::close;
      trader.offer(8, 0);
      await("the answer arrives", () -> trader.answers == 1);
    }
  }

  @Test
  void shouldTimeOutAndFenceEachSessionByItself() {
    start("multicast", TIMEOUT_MS);
    Trader silent = new Trader(null);
    Trader fenced = new Trader(SessionName.of("alice"));
    Trader active = new Trader(null);
    List.of(silent, fenced, active).forEach(trader -> trader.roundTrips(1, 0));

    polled.remove(silent.poll);
    await("the silent session has timed out", () -> !closed.isEmpty());
    assertEquals(Set.of(silent.client.sessionId()), closed);

    Trader successor = new Trader(SessionName.of("alice"));
    await("the name has moved", () -> successor.client.isOpen() && fenced.end != null);
    assertEquals("fenced", fenced.end);
    active.roundTrips(1, 0);
    assertNull(active.end);
  }

  @Test
  void shouldLoseNoAnswerIfAWakeUpActionThrows() {
    start("unicast", 30_000);
    RuntimeException failure = new IllegalStateException("a careless action");
    Trader careless = new Trader(null);
    Trader other = new Trader(null);
    careless.wakeUp =
        () -> {
          throw failure;
        };

    for (int length : new int[] {8, 100_000, 8}) {
      careless.offer(length, 0);
      other.offer(length, 0);
    }

    await("both are answered", () -> careless.answers == 3 && other.answers == 3);
    assertEquals(100_016, careless.bytes);
    assertTrue(errors.contains(failure), errors::toString);
  }
}
