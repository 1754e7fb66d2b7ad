package io.hotpair.engine.exchange;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.storage.DigestFile;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits Alice on a real pair. Bob fills a part of her order, and a timer cancels the rest. */
@Tag("slow")
class ExchangeAuditTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String EXCHANGE = "--service=" + ExchangeService.class.getName();

  @TempDir private Path directory;

  @Test
  void shouldShowTheSameTrailOnAQuietNodeABusyNodeAndABackup() {
    Path node = directory.resolve("node-0");
    Path copy = directory.resolve("backup");
    try (TestPair pair = TestPair.of(ExchangeService::new)) {
      pair.set(Setting.DIR, directory)
          .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
          .set(Setting.DIGEST_INTERVAL, 1)
          .set(Setting.SNAPSHOT_KEEP, 100)
          .set(Setting.SNAPSHOT_INTERVAL_S, 1)
          .set(Setting.SNAPSHOT_PRIMARY_FACTOR, 1)
          .start();
      AsyncClient bob = pair.client(new AsyncClientContext().sessionName("bob"));
      try (AsyncClient alice = pair.client(new AsyncClientContext().sessionName("alice"))) {
        alice.submit(Messages.buy(Messages.ALICE, 10), TIMEOUT).join();
        bob.submit(Messages.sell(Messages.BOB, 4), TIMEOUT).join();
      }
      Await.COMMANDS.state(() -> audit(node, EXCHANGE), run -> run.out().contains("owner 1 #2"));
      String until = "--until=" + Instant.now();
      Await.COMMANDS.state(() -> audit(node, EXCHANGE, until), run -> run.exitCode() == 0);
      assertFalse(DigestFile.read(node).isEmpty());
      CommandRun quiet = audit(node, EXCHANGE, until);
      List<String> rows = quiet.out().lines().toList();
      assertEquals(7, rows.size(), quiet.out());
      assertContains(rows.get(0), "LOGIN");
      assertContains(rows.get(1), "OPERATION", "\"id\":1000000000");
      assertContains(rows.get(2), "ANSWER", "ACCEPTED");
      assertContains(rows.get(3), "OUTPUT owner 1 #1", "\"quantity\":4");
      assertContains(rows.get(4), "CLOSE", "CLIENT");
      assertContains(rows.get(5), "OUTPUT owner 1 #2", "CANCEL");

      AtomicBoolean isBusy = new AtomicBoolean(true);
      CompletableFuture<Void> load =
          CompletableFuture.runAsync(() -> {
            while (isBusy.get()) {
              bob.submit(Messages.top(), TIMEOUT).join();
            }
          });
      CommandRun busy = audit(node, EXCHANGE);
      isBusy.set(false);
      load.join();
      assertEquals(0, busy.exitCode(), busy.out());
      assertEquals(rows.subList(0, 6), busy.out().lines().limit(6).toList());

      Settings settings = pair.settings().with(Setting.DIR, node).with(Setting.NODE_ID, 0);
      try (Backup backup = Backup.open(new BackupContext().settings(settings).to(copy))) {
        backup.run();
      }
      assertEquals(quiet, audit(copy, EXCHANGE, until));
      for (Path source : List.of(node, copy)) {
        assertContains(audit(source, EXCHANGE, "--until=2200-01-01T00:00Z").out(), "INCOMPLETE");
        CommandRun.assertRefused(1, audit(source, "--service=orderbook"), "ExchangeService");
      }
    }
  }

  private static CommandRun audit(Path source, String... options) {
    return CommandRun.of(
        List.of("journal", "audit", source.toString(), "--session-name=alice", "--owner=1"),
        options);
  }
}
