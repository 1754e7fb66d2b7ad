package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveCommandTest {
  @TempDir private Path directory;
  private CommandRun last;

  private int run(String... options) {
    last = CommandRun.of(List.of("move", "--set", "hotpair.dir=" + directory), options);
    return last.exitCode();
  }

  /**
   * Runs the command against a fake watchdog that accepts only a switchover from node 0 to any
   * node.
   */
  private int runBesideAWatchdog(String... options) throws Exception {
    Files.createFile(directory.resolve("register"));
    MoveRequests requests = new MoveRequests(directory);
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try (EventLog log = EventLog.open(directory.resolve("events.jsonl"), "watchdog")) {
      Future<Integer> code = thread.submit(() -> run(options));
      while (!code.isDone()) {
        requests.serve(MoveCommandTest::move, log);
      }
      return code.get();
    } finally {
      thread.shutdown();
    }
  }

  private static CompletableFuture<View> move(int from, int to) {
    return from == 0 && to == MoveRequests.ANY
        ? CompletableFuture.completedFuture(new View(7, 3, 1, List.of(new Member(1, 2))))
        : CompletableFuture.failedFuture(new IllegalStateException("node 2 is not hot"));
  }

  @Test
  void shouldReportTheNewPrimary() throws Exception {
    assertEquals(0, runBesideAWatchdog("--from", "0"), () -> last.err());
    assertEquals("moved: node 1 is primary, in view 7", last.out().strip());
  }

  @Test
  void shouldReportWhyASwitchoverIsRefused() throws Exception {
    assertEquals(1, runBesideAWatchdog("--to", "2"));
    assertTrue(last.err().contains("not moved: node 2 is not hot"), last.err());
  }

  @Test
  void shouldWithdrawTheRequestOnTimeout() throws IOException {
    assertEquals(1, run("--to", "1"));
    assertTrue(last.err().contains("has no register"), last.err());
    Files.createFile(directory.resolve("register"));
    assertEquals(1, run("--to", "1", "--wait", "0"));
    assertTrue(last.err().contains("no response within"), last.err());
    assertFalse(Files.exists(directory.resolve("MOVE")));
  }
}
