package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.warmup.EchoService;
import io.hotpair.engine.internal.warmup.SenderKeys;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.EmptySnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the warm-up of a real node. The node is alone in its cluster, which halves the cost. */
class DataPathWarmUpIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private final AtomicLong scratchOperations = new AtomicLong();
  private final AtomicInteger servedOperations = new AtomicInteger();
  private volatile Consumer<Operation> onScratchOperation = operation -> {};
  private volatile BiConsumer<Integer, Sender> onScratchSender = (index, sender) -> {};
  private final AtomicInteger instances = new AtomicInteger();
  private final AtomicInteger discarded = new AtomicInteger();
  private volatile boolean isCountInDigest;
  private PairHarness cluster;

  @AfterEach
  void stop() {
    CloseHelper.close(cluster);
  }

  @Test
  void shouldRunTheServiceWithoutLeavingATrace() throws IOException {
    Path key = directory.resolve("key");
    KeyFile.write(key, List.of(KeyFile.newKey()));
    Set<String> seen = ConcurrentHashMap.newKeySet();
    onScratchOperation =
        operation -> {
          seen.add(operation.sessionId() < 0 ? "in-process" : "remote");
          seen.add(operation.possibleRepeat() ? "possible repeat" : "first time");
          if (scratchOperations.get() == 1 && isShownToTools(stage().resolve("run-1"))) {
            seen.add("shown to tools");
          }
        };
    newCluster(settings -> settings.with(Setting.KEY_FILE, key));
    Replica node = launch("auto", () -> EchoService::generate);
    node.ingress(new NoAnswers()).close();
    await("the warm-up runs", () -> scratchOperations.get() > 0);
    long held = node.held();

    await("the node is warm", () -> node.status().isWarm());

    assertEquals(Set.of("in-process", "remote", "possible repeat"), seen);
    assertEquals(0, servedOperations.get());
    assertEquals(held, node.held());
    assertEquals(List.of(), node.status().notices());
    assertNoScratchCluster();
    assertEvent("\"service\":\"generator\"");
    assertEquals(1, events("primed").size());
    assertEquals(1, events("rehearsed").size());
    assertEquals(1, events("recovered").size(), "events of scratch nodes");
  }

  @Test
  void shouldSkipThePrimingIfThereAreRecordsToReplay() throws IOException {
    newCluster(settings -> settings);
    submit(launch("off", () -> EchoService::generate), (byte) 1);
    cluster.stop(0);

    submit(launch("auto", () -> EchoService::generate), (byte) 2);

    assertEquals(List.of(), events("primed"));
  }

  @Test
  void shouldSendAsTheGeneratorsSendersInOrder() throws IOException {
    List<Sender> cycle =
        List.of(Sender.ANONYMOUS, Sender.named("ops"), new Sender("alice", "gateway"));
    Set<String> seen = ConcurrentHashMap.newKeySet();
    onScratchSender = (index, sender) -> seen.add(index % cycle.size() + " " + sender);
    Settings keys = SenderKeys.enable(Settings.defaults(), directory);
    newCluster(settings ->
        settings
            .with(Setting.KEY_FILE, keys.get(Setting.KEY_FILE))
            .with(Setting.CLIENT_KEYS, keys.get(Setting.CLIENT_KEYS)));
    OperationGenerator generator =
        new OperationGenerator() {
          private int index = -1;

          @Override
          public int next(RandomGenerator random, MutableDirectBuffer operation) {
            index++;
            return 1;
          }

          @Override
          public Sender sender() {
            return cycle.get(index % cycle.size());
          }
        };

    Replica node = launch("auto", () -> generator);
    await("the node is warm", () -> node.status().isWarm());

    assertEvent("\"service\":\"generator\"");
    assertEquals(Set.of("0 " + cycle.get(0), "1 " + cycle.get(1), "2 " + cycle.get(2)), seen);
    assertNoScratchCluster();
  }

  @Test
  void shouldNotCallTheServiceByDefault() throws IOException {
    newCluster(UnaryOperator.identity());
    submit(launch("off", null), (byte) 42);
    cluster.stop(0);

    launch(Setting.WARM_UP.defaultValue(), null);
    int atLaunch = instances.get();
    await("a scratch node starts", () -> Files.exists(stage().resolve("run-1/node-0")));

    assertEquals(atLaunch, instances.get());
  }

  @Test
  void shouldKeepTheWarmUpAndSnapshotsOutOfSharedState() throws IOException {
    isCountInDigest = true;
    newCluster(UnaryOperator.identity());
    submit(launch("off", null), (byte) 42);
    cluster.stop(0);
    servedOperations.set(0);

    Replica node = launch("full", null);
    await("the stand-in takes over", () -> Files.exists(stage().resolve("run-2")));
    Files.createFile(
        new SnapshotStore(cluster.journal(0)).directory().resolve(SnapshotManager.REQUEST_NAME));
    await(
        "the snapshot is refused",
        () -> node.status().notices().toString().contains("Service share state"));
    submit(node, (byte) 1);

    assertEquals(0, scratchOperations.get());
    assertEquals(2, servedOperations.get());
  }

  @Test
  void shouldRepeatTheJournalAndOutliveAServiceThatThrows() throws IOException {
    newCluster(UnaryOperator.identity());
    submit(launch("off", null), (byte) 42);
    cluster.stop(0);
    Files.delete(cluster.journal(0).resolve("events.jsonl"));
    onScratchOperation =
        operation -> {
          throw new IllegalStateException(
              "no order " + operation.buffer().getByte(operation.offset()));
        };

    Replica node = launch("full", null);
    await("the node is warm", () -> node.status().isWarm());

    submit(node, (byte) 1);
    assertEquals(List.of(), node.status().notices());
    assertNoScratchCluster();
    assertEvent("no order 42");
    assertFalse(events("warm").get(0).contains("\"operations\":0"), "the stand-in service ran");
  }

  @Test
  void shouldRemoveTheScratchClusterWhenTheNodeIsClosed() throws IOException {
    newCluster(UnaryOperator.identity());
    launch("full", () -> EchoService::generate);
    await("the warm-up runs", () -> scratchOperations.get() > 0);

    cluster.stop(0);

    assertNoScratchCluster();
    assertEquals(List.of(), events("notRehearsed"));
    assertEquals(instances.get(), discarded.get());
  }

  @Test
  void shouldServeAndCloseWhileTheGeneratorHangs() {
    Semaphore end = new Semaphore(0);
    OperationGenerator hanging =
        (random, operation) -> {
          end.acquireUninterruptibly();
          return 0;
        };
    newCluster(UnaryOperator.identity());
    try {
      Replica node = launch("full", () -> hanging);
      await("the generator hangs", end::hasQueuedThreads);
      submit(node, (byte) 1);
      cluster.stop(0);
      await(
          "only the stuck thread is left", () -> scratchThreads().equals(List.of("warm-up-load")));
    } finally {
      end.release();
    }
    await("the scratch threads end", () -> scratchThreads().isEmpty());
  }

  @Test
  void shouldBeWarmAtOnceAndRemoveWhatAKilledProcessLeftIfTheWarmUpIsOff() throws IOException {
    newCluster(UnaryOperator.identity());
    Files.createDirectories(stage().resolve("run-1"));

    assertTrue(launch("off", null).status().isWarm());

    await("the files are removed", () -> !Files.exists(stage()));
    assertEvent("\"why\":\"off\"");
    assertEquals(List.of(), events("rehearsed"));
  }

  private void newCluster(UnaryOperator<Settings> changes) {
    cluster =
        new PairHarness(
            directory,
            "unicast",
            1,
            Service::new,
            settings ->
                changes.apply(settings.with(Setting.PATIENCE_FLOOR_US, TIMEOUT.dividedBy(2))));
  }

  private Replica launch(String mode, Supplier<OperationGenerator> generator) {
    System.gc(); // the garbage of earlier tests would count against the warm-up's heap
    Settings settings =
        cluster.settings(0).with(Setting.WARM_UP, mode).with(Setting.DISK_LOW_BYTES, 0);
    cluster.launch(0, new ReplicaContext().settings(settings).warmUpGenerator(generator));
    return cluster.replica(0);
  }

  private static void submit(Replica node, byte operation) {
    try (AsyncClient client = node.client()) {
      assertEquals(operation, client.submit(new byte[] {operation}, TIMEOUT).join().bytes()[0]);
    }
  }

  private Path stage() {
    return cluster.journal(0).resolve("rehearsal");
  }

  private static boolean isShownToTools(Path run) {
    return !ProcessFile.of(run.resolve("node-0")).isEmpty()
        || !ProcessFile.of(run.resolve("watchdog")).isEmpty();
  }

  private void assertNoScratchCluster() {
    assertFalse(Files.exists(stage()));
    await("the scratch threads end", () -> scratchThreads().isEmpty());
  }

  private static List<String> scratchThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.contains("warm-up"))
        .toList();
  }

  /** Stops the node, which completes its event log. */
  private void assertEvent(String text) throws IOException {
    cluster.stop(0);
    List<String> warm = events("warm");
    assertTrue(warm.size() == 1 && warm.get(0).contains(text), warm.toString());
  }

  private List<String> events(String name) throws IOException {
    return Files.readAllLines(cluster.journal(0).resolve("events.jsonl")).stream()
        .filter(line -> line.contains("\"event\":\"" + name + "\""))
        .toList();
  }

  /** Echoes operations on its second stream, and reports which instance applied them. */
  private final class Service implements EmptySnapshots {
    private Outputs outputs;
    private ServiceContext sessions;
    private int applied;

    Service() {
      instances.incrementAndGet();
    }

    @Override
    public void onInstanceDiscarded() {
      discarded.incrementAndGet();
    }

    @Override
    public long digest() {
      return isCountInDigest ? servedOperations.get() : 0;
    }

    @Override
    public void onStart(ServiceContext context) {
      sessions = context;
      outputs = context.outputs("silent", "echo");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (Thread.currentThread().getName().startsWith("warm-up-")) {
        scratchOperations.incrementAndGet();
        onScratchOperation.accept(operation);
        long id = operation.sessionId();
        onScratchSender.accept(
            applied++, new Sender(sessions.sessionName(id), sessions.clientKey(id)));
      } else {
        servedOperations.incrementAndGet();
      }
      byte first = operation.buffer().getByte(operation.offset());
      outputs.buffer().putByte(0, first);
      outputs.toStream(2, 1);
      answer.putByte(0, first);
      return 1;
    }
  }

  private static final class NoAnswers implements InProcessAnswers {
    @Override
    public void onAnswer(long number, long sequence, DirectBuffer buffer, int offset, int length) {}

    @Override
    public void onDropped(long number) {}
  }
}
