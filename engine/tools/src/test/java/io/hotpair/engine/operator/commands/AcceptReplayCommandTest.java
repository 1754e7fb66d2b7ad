package io.hotpair.engine.operator.commands;

import static io.hotpair.engine.cli.CommandRun.assertRefused;
import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.replica.PairHarness;
import io.hotpair.engine.replica.SummingService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptReplayCommandTest {
  private static final Pattern COMMAND =
      Pattern.compile("hotpair (accept-replay) '?(.+?)'? (\\w{16}) --why TEXT");

  @TempDir private Path directory;
  private volatile long step = 100;

  private static Optional<Notice> mismatchOf(PairHarness pair, int node) {
    return pair.replica(node).status().notices().stream()
        .filter(notice -> notice.code() == NoticeCode.REPLAY_MISMATCH)
        .findFirst();
  }

  /** Waits for a node's mismatch, and returns the command that its notice names. */
  private static List<String> awaitCommand(PairHarness pair, int node) {
    await("a mismatch", () -> mismatchOf(pair, node).isPresent());
    String text = mismatchOf(pair, node).orElseThrow().text();
    Matcher words = COMMAND.matcher(text);
    assertTrue(words.find(), text);
    pair.stop(node);
    return List.of(words.group(1), words.group(2), words.group(3), "--why", "ticket 7");
  }

  @Tag("slow")
  @Test
  void shouldBringAPairBackWithOneCommandThatCountsOnce() throws IOException {
    try (PairHarness pair = new PairHarness(directory, () -> new SummingService(step)).startAll()) {
      await("a hot standby", pair::isWhole);
      int first = pair.primary();
      int second = 1 - first;
      assertEquals(100, SummingService.add(pair.replica(first)));
      await("the standby", () -> pair.replica(second).applied() >= pair.replica(first).applied());
      pair.stop(second);
      pair.stop(first);
      step = 200;
      pair.startAll();
      List<String> command = awaitCommand(pair, first);

      assertRefused(
          1, CommandRun.of("accept-replay", command.get(1), "0123", "--why=a"), "another mismatch");
      assertEquals(0, CommandRun.of(command).exitCode());
      assertRefused(1, CommandRun.of(command), "already accepted");
      pair.start(first);
      assertEquals(400, SummingService.add(pair.replica(first)));
      assertContains(Files.readString(pair.journal(first).resolve("events.jsonl")), "ticket 7");
      assertRefused(1, CommandRun.of(command), "no node has stopped at a mismatch");

      awaitCommand(pair, second);
      Files.move(pair.journal(second), directory.resolve("aside"));
      pair.start(second);
      await("a hot standby", pair::isWhole);
      assertEquals(600, SummingService.add(pair.replica(first)));

      pair.stop(second);
      pair.stop(first);
      step = 300;
      pair.start(first);
      awaitCommand(pair, first);
      assertRefused(1, CommandRun.of(command), "another mismatch");
    }
  }

  @Test
  void shouldRefuseADirectoryWithoutAMismatch() {
    assertRefused(
        1,
        CommandRun.of("accept-replay", directory.toString(), "1", "--why=a"),
        "no node has stopped at a mismatch");
    assertRefused(
        1,
        CommandRun.of("accept-replay", directory.resolve("none").toString(), "1", "--why=a"),
        "is not a directory");
  }
}
