package io.hotpair.engine.recovery;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.samples.BalanceService;
import io.hotpair.samples.ImportSample;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/develop/migrate.md, and then operates the new cluster. */
@Tag("slow")
class ImportedClusterTest {
  private static final String SERVICE = "--service=" + BalanceService.class.getName();

  @TempDir private Path temp;
  private final Replica[] nodes = new Replica[2];
  private final Queue<String> skipAdvice = new ConcurrentLinkedQueue<>();
  private Settings cluster;
  private Path imported;
  private Path site;
  private Watchdog watchdog;

  @BeforeEach
  void configure() {
    imported = temp.resolve("import");
    site = temp.resolve("site");
    cluster =
        Settings.defaults()
            .with(Setting.SERVICE, BalanceService.class.getName())
            .with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1")
            .with(Setting.PORT_BASE, FreePorts.findBase())
            .with(Setting.IDLE, "wait")
            .with(Setting.WARM_UP, "off")
            .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US);
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(watchdog, nodes[0], nodes[1]);
  }

  @Test
  void shouldServeAcrossAFailoverAndARestart() throws IOException {
    importCsv("1,100,\n2,200,1\n");
    ImportSample.create(imported, node(0), node(1), in("watchdog"));
    start();
    assertEquals(List.of(0L), outputs(1), "the imported timer, but no output of the loader");
    assertEquals(101, add(1, 1));

    int primary = awaitPair();
    nodes[primary].close();
    assertEquals(103, add(1, 2));
    start(primary);
    awaitPair();
    stop();
    start();

    assertEquals(5, add(2, 5));
    assertEquals(List.of(0L, 101L, 103L, 5L), outputs(4));
  }

  @Test
  void shouldReplaceNodesAndRestoreABackupBeforeTheFirstOperation() throws IOException {
    importCsv("1,100,\n");
    // One command for each host. Node 1 starts with an empty directory.
    String report = run(node(0), "restore", "--from", imported);
    assertFalse(report.contains("LEFT OUT"), report);
    String id = Operator.read("restore id: (\\S+)", report);
    run(in("watchdog"), "restore", "--watchdog", "--restore-id", id);
    start();

    // Now only node 1 has the state, which it has copied.
    nodes[0].close();
    await("node 1 is the primary", () -> nodes[1].role() == ReplicaRole.PRIMARY);
    TestFiles.delete(directory(0));
    start(0);
    awaitPair();
    backUpAndRestore(0);

    assertEquals(101, add(1, 1));
    assertEquals(List.of(101L), outputs(1));
  }

  @Test
  void shouldSkipReplayAndRestore() throws IOException {
    importCsv("1,100,\n");
    ImportSample.create(imported, node(0), node(1), in("watchdog"));
    String digest = digestOf(imported);
    assertEquals(digest, digestOf(directory(0)));
    runJournalTools(imported);
    runJournalTools(directory(0));

    start();
    AsyncClientContext named = new AsyncClientContext().settings(cluster).sessionName("alice");
    try (AsyncClient client = AsyncClient.connect(named)) {
      CompletableFuture<Response> overflow = submit(client, 1, Long.MAX_VALUE);
      await("both nodes have failed", () -> skipAdvice.size() == 2);
      assertFalse(overflow.isDone());
    }
    stop();
    assertContains(skipAdvice.element(), "which came from session ");
    String sequence = Operator.read("hotpair skip (\\d+)", skipAdvice.element());
    assertContains(run(node(0), "skip", sequence, "--why", "a test"), "name 'alice'");
    run(node(1).with(Setting.SERVICE, "kv"), "skip", sequence, "--why", "a test", SERVICE);
    start();
    assertEquals(101, add(1, 1));

    Path original = directory(0);
    Path backup = backUpAndRestore(0);
    assertEquals(103, add(1, 2));
    assertEquals(List.of(101L, 103L), outputs(2));
    runJournalTools(original);
    runJournalTools(backup);
    assertContains(journal("dump", backup, "--session-name=alice"), " OPERATION ");
    assertContains(journal("replay", backup, SERVICE), "of record 1, replayed 2 operations");
    assertEquals(digestOf(original), digestOf(backup));
    journal("diff", directory(0), directory(1), "--prefix");
    assertContains(
        run(cluster, "shadow", "--from", original, "--rules", 1), "the snapshot of record 1");

    Path snapshot = Path.of("snapshots", "s1-e1");
    Files.delete(original.resolve(snapshot)); // as retention does
    assertContains(
        journal(
            "replay", original, SERVICE, "--digest", "--from-snapshot", imported.resolve(snapshot)),
        digestOf(backup));
  }

  private void runJournalTools(Path directory) {
    for (String tool : List.of("ls", "verify", "stat", "dump")) {
      journal(tool, directory);
    }
    journal("export", directory, "--format=csv", "--overwrite", "--out", temp.resolve("export"));
    assertTrue(journal("diff", directory, "--replays", SERVICE).startsWith("equal"));
  }

  private static String digestOf(Path directory) {
    return Operator.read("digest (\\S+)", journal("replay", directory, SERVICE, "--digest"));
  }

  /** Replaces the cluster with one that is restored from a node's backup. Returns that backup. */
  private Path backUpAndRestore(int id) throws IOException {
    Path directory = temp.resolve("backup");
    try (Backup backup = Backup.open(new BackupContext().settings(node(id)).to(directory))) {
      backup.run();
    }
    stop();
    site = temp.resolve("restored");
    ImportSample.create(directory, node(0), node(1), in("watchdog"));
    start();
    return directory;
  }

  private void importCsv(String rows) throws IOException {
    ImportSample.importBalances(cluster, Files.writeString(temp.resolve("csv"), rows), imported);
  }

  private Settings in(String name) {
    return cluster.with(Setting.DIR, site.resolve(name));
  }

  private Settings node(int id) {
    return in("node-" + id).with(Setting.NODE_ID, id);
  }

  private Path directory(int id) {
    return Path.of(node(id).get(Setting.DIR));
  }

  private void start() {
    watchdog = Watchdog.launch(in("watchdog"));
    start(0);
    start(1);
    awaitPair();
  }

  private void start(int id) {
    nodes[id] =
        Replica.launch(
            new ReplicaContext()
                .settings(node(id))
                .serviceFactory(BalanceService::new)
                .failureHandler(Throwable::printStackTrace)
                .noticeListener(this::onNotice));
  }

  private void onNotice(Notice notice, boolean isOver) {
    if (!isOver && notice.code() == NoticeCode.OPERATION_FAILED) {
      skipAdvice.add(notice.text());
    }
  }

  /** Returns the primary's id. */
  private int awaitPair() {
    await(
        "a primary and a hot standby",
        () ->
            List.of(nodes[0].role(), nodes[1].role())
                .containsAll(List.of(ReplicaRole.PRIMARY, ReplicaRole.HOT)));
    return nodes[0].role() == ReplicaRole.PRIMARY ? 0 : 1;
  }

  private long add(long account, long amount) {
    try (AsyncClient client = AsyncClient.connect(cluster)) {
      return submit(client, account, amount).join().buffer().getLong(0);
    }
  }

  private static CompletableFuture<Response> submit(AsyncClient client, long account, long amount) {
    UnsafeBuffer operation = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    operation.putLong(0, account);
    operation.putLong(Long.BYTES, amount);
    return client.submit(operation.byteArray(), Duration.ofMinutes(2));
  }

  /** Subscribes from the first output, and waits for so many. */
  private List<Long> outputs(int count) {
    List<Long> received = new ArrayList<>();
    OutputListener listener =
        new OutputListener() {
          @Override
          public void onOutput(Output output) {
            assertEquals(received.size() + 1, output.number());
            received.add(output.buffer().getLong(output.offset()));
          }

          @Override
          public void onStopped(String reason) {
            throw new AssertionError(reason);
          }
        };
    FollowerContext context = new FollowerContext().settings(cluster).streamName("balances");
    try (StreamFollower follower = StreamFollower.follow(context.listener(listener))) {
      await(count + " outputs", follower::poll, () -> received.size() >= count);
    }
    return received;
  }

  private static String journal(Object... words) {
    return run(Stream.concat(Stream.of("journal"), Stream.of(words)));
  }

  private String run(Settings settings, Object... words) throws IOException {
    Path config = temp.resolve("command.properties");
    settings.store(config);
    return run(Stream.concat(Stream.of(words), Stream.of("--config", config)));
  }

  private static String run(Stream<Object> words) {
    CommandRun run = CommandRun.of(words.map(Object::toString).toArray(String[]::new));
    assertEquals(0, run.exitCode(), run::toString);
    return run.out();
  }
}
