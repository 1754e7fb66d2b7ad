package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.backup.RestoreResult;
import io.hotpair.engine.backup.StateImport;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientStatus;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.Await;
import io.hotpair.testing.LongStateService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service learns of each possible loss of history, and of nothing else (H1). */
class HistoryLossTest {
  private static final long RANGE = 1000;

  /** The distinct calls to all instances. */
  private final Set<HistoryLoss> losses = new CopyOnWriteArraySet<>();

  private final TestPair pair = SteadyPair.of(Tickets::new);
  @TempDir private Path directory;

  @BeforeEach
  void start() {
    pair.set(Setting.DIR, directory).start();
  }

  @AfterEach
  void stop() {
    pair.close();
  }

  /** Numbers the operations, and starts a new range after a loss. */
  private final class Tickets extends LongStateService {
    private Outputs outputs;

    void issue(long count) {
      state += count;
    }

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("ranges");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      answer.putLong(0, ++state);
      return Long.BYTES;
    }

    @Override
    public void onHistoryLoss(HistoryLoss loss) {
      losses.add(loss);
      state += RANGE;
      outputs.buffer().putLong(0, state);
      outputs.toStream(1, Long.BYTES);
    }
  }

  private long ticket() {
    return pair.ask(new UnsafeBuffer(new byte[1])).getLong(0);
  }

  @Test
  void shouldReportEachLossOnceBeforeTheNextOperation() {
    assertEquals(1, ticket());
    pair.awaitLevel();
    long kept = pair.replica(pair.primary()).held();

    pair.loseHistory(() -> assertEquals(2, ticket()));
    assertEquals(RANGE + 2, ticket());
    assertEquals(List.of(kept), lastKept());

    int primary = pair.primary();
    pair.kill(primary);
    assertEquals(RANGE + 3, ticket());
    pair.restart(primary);
    pair.loseHistory(() -> {});
    assertEquals(2 * RANGE + 4, ticket());

    List<HistoryLoss> both = List.copyOf(losses);
    assertEquals(List.of(Cause.FORCED_PROMOTION, Cause.FORCED_PROMOTION), causes());
    assertTrue(both.get(1).epoch() > both.get(0).epoch());
    Output second = pair.outputs("ranges").await(2).get(1);
    assertEquals(2 * RANGE + 3, second.buffer().getLong(second.offset()));
  }

  @Test
  @Tag("slow")
  @SuppressWarnings("try") // the processes only need to run
  void shouldReportARestore() {
    assertEquals(1, ticket());
    pair.awaitLevel();
    Path backup = directory.resolve("backup");
    Settings source = node(0).with(Setting.DIR, directory.resolve("node-0"));
    try (Backup running = Backup.open(new BackupContext().settings(source).to(backup))) {
      running.run();
    }
    assertEquals(2, ticket());
    Settings first = node(0);
    Settings second = node(1);
    Settings watchdog = pair.settings().with(Setting.DIR, directory.resolve("restored-watchdog"));
    pair.close();

    RestoreResult restored =
        Restore.run(new RestoreContext().from(backup).node(first).node(second).watchdog(watchdog));

    try (Watchdog arbiter = Watchdog.launch(watchdog);
        Replica one = launch(first);
        Replica other = launch(second)) {
      Await.await("the service is told", () -> !losses.isEmpty());
    }
    assertEquals(List.of(restored.clusters().get(0).sequence()), lastKept());
    assertEquals(List.of(Cause.RESTORE), causes());
  }

  @Test
  @Tag("slow")
  @SuppressWarnings("try") // the node only needs to run
  void shouldReportThePromotionOfAnEmptyNode() {
    assertEquals(1, ticket());
    Settings empty = node(0);
    Settings watchdog = pair.settings().with(Setting.DIR, directory.resolve("watchdog"));
    pair.close();

    try (Watchdog arbiter = Watchdog.launch(watchdog);
        Replica alone = launch(empty)) {
      Await.await(
          "the node is promoted", () -> arbiter.force(0).handle((any, e) -> e == null).join());
      Await.await("the service is told", () -> !losses.isEmpty());
    }
    assertEquals(List.of(1L), lastKept());
    assertEquals(List.of(Cause.FORCED_PROMOTION), causes());
  }

  private Settings node(int id) {
    return pair.settings()
        .with(Setting.NODE_ID, id)
        .with(Setting.DIR, directory.resolve("restored-" + id));
  }

  private Replica launch(Settings node) {
    return Replica.launch(new ReplicaContext().settings(node).serviceFactory(Tickets::new));
  }

  private List<Long> lastKept() {
    return losses.stream().map(HistoryLoss::lastKeptSequence).toList();
  }

  private List<Cause> causes() {
    return losses.stream().map(HistoryLoss::cause).toList();
  }

  @Test
  @Tag("slow")
  @SuppressWarnings("try") // the processes only need to run
  void shouldReportAnImportAsSuch() {
    Path backup = directory.resolve("import");
    Settings first = node(0);
    Settings second = node(1);
    Settings watchdog = pair.settings().with(Setting.DIR, directory.resolve("restored-watchdog"));
    pair.close();

    StateImport.run(first, backup, Tickets::new, tickets -> tickets.issue(7));
    Restore.run(new RestoreContext().from(backup).node(first).node(second).watchdog(watchdog));

    try (Watchdog arbiter = Watchdog.launch(watchdog);
        Replica one = launch(first);
        Replica other = launch(second)) {
      Await.await("the service is told", () -> !losses.isEmpty());
    }
    assertEquals(List.of(Cause.IMPORT), causes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void shouldStopAnAnonymousClientOnlyIfItHasSeenLostRecords(boolean hasSeen) {
    try (AsyncClient client =
        AsyncClient.connect(new AsyncClientContext().settings(pair.settings()))) {
      Supplier<CompletableFuture<Response>> submit =
          () -> client.submit(new byte[1], Duration.ofMinutes(1));
      submit.get().join();
      pair.awaitLevel();

      pair.loseHistory(hasSeen ? () -> submit.get().join() : this::ticket);
      for (int i = 0; i < 10; i++) {
        ticket(); // the new history grows beyond the lost one
      }

      assertEquals(hasSeen, submit.get().handle((answer, e) -> e != null).join());
      if (hasSeen) {
        Await.await("the client stops", () -> client.status().state() == ClientStatus.State.FAILED);
        assertTrue(client.status().toString().contains("HISTORY_LOST"), client.status()::toString);
      }
    }
  }

  @Test
  @Tag("slow")
  void shouldReportNothingAfterAFailoverOrARestartOfBothNodes() {
    assertEquals(1, ticket());
    int first = pair.primary();
    pair.kill(first);
    assertEquals(2, ticket());
    pair.restart(first);
    pair.awaitHot();

    pair.kill(first);
    pair.kill(1 - first);
    pair.restart(0);
    pair.restart(1);

    assertEquals(3, ticket());
    assertEquals(Set.of(), losses);
  }
}
