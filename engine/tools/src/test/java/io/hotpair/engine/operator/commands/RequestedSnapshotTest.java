package io.hotpair.engine.operator.commands;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.replica.PairHarness;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.LongStateService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code hotpair snapshot} against a real pair. */
@Tag("slow")
class RequestedSnapshotTest {
  private static final int DIGEST_INTERVAL = 256;

  @TempDir private Path directory;
  private PairHarness pair;
  private AsyncClient client;

  /** The record that the second instance applies differently from the live instance. */
  private volatile long divergesAt;

  private final class Counter extends LongStateService {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      state += operation.sequence() == divergesAt ? 2 : 1;
      return 0;
    }

    @Override
    public long digest() {
      return state;
    }
  }

  @BeforeEach
  void passTheFirstDigest() {
    pair =
        new PairHarness(
            directory,
            "unicast",
            2,
            Counter::new,
            it -> it.with(Setting.DIGEST_INTERVAL, DIGEST_INTERVAL));
    pair.startAll();
    await("both nodes serve", pair::isWhole);
    client = AsyncClient.connect(pair.settings(0));
    for (int i = 0; i < DIGEST_INTERVAL; i++) {
      submit();
    }
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(client, pair);
  }

  private long submit() {
    return client.submit(new byte[1], Duration.ofMinutes(1)).join().sequence();
  }

  private CommandRun snapshot(int node) {
    return CommandRun.of("snapshot", "--set=hotpair.dir=" + pair.journal(node));
  }

  /** Runs the command while a client sends operations. */
  private CommandRun busySnapshot(int node) {
    CompletableFuture<CommandRun> run = CompletableFuture.supplyAsync(() -> snapshot(node));
    await("the command ends", () -> submit() > 0 && run.isDone());
    return run.join();
  }

  private static long sequenceOf(CommandRun run) {
    assertEquals(0, run.exitCode(), run.toString());
    return Long.parseLong(run.out().strip().replaceAll(".*/s(\\d+)-e\\d+", "$1"));
  }

  @Test
  void shouldEndAtTheLastAnswerOnIdleNodes() {
    for (int node : List.of(0, 1, 0, 1)) {
      long answered = submit();
      assertEquals(answered, sequenceOf(snapshot(node)));
      assertEquals(answered, sequenceOf(snapshot(node)), "nothing has happened since");
    }
  }

  @Test
  void shouldCoverTheLastAnswerOnBusyNodes() {
    for (int node : List.of(0, 1, 0, 1)) {
      long answered = submit();
      long covered = sequenceOf(busySnapshot(node));
      assertTrue(covered >= answered, covered + " < " + answered);
    }
  }

  @Test
  void shouldCompareTheRecordsAfterTheLastRegularDigest() {
    long answered = submit();
    await(
        "both have applied it",
        () -> Math.min(pair.replica(0).applied(), pair.replica(1).applied()) >= answered);
    divergesAt = answered;

    CommandRun run = busySnapshot(0);

    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.err().contains("digest"), run.err());
    assertEquals(List.of(), new SnapshotStore(pair.journal(0)).list());
  }

  @Test
  void shouldNotPassADamagedSnapshotOffAsNew() throws IOException {
    Files.writeString(Path.of(snapshot(0).out().strip()), "damaged");
    CommandRun run = snapshot(0);
    assertEquals(1, run.exitCode(), run.toString());
    assertTrue(run.err().contains("which is unusable"), run.err());
  }
}
