package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... options) {
    String[] arguments = new String[options.length + 3];
    arguments[0] = "move";
    arguments[1] = "--set";
    arguments[2] = "hotpair.dir=" + directory;
    System.arraycopy(options, 0, arguments, 3, options.length);
    return Hotpair.execute(new PrintWriter(out), new PrintWriter(err, true), arguments);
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
    assertEquals(0, runBesideAWatchdog("--from", "0"), err::toString);
    assertEquals("moved: node 1 is primary, in view 7", out.toString().strip());
  }

  @Test
  void shouldReportWhyASwitchoverIsRefused() throws Exception {
    assertEquals(1, runBesideAWatchdog("--to", "2"));
    assertTrue(err.toString().contains("not moved: node 2 is not hot"), err.toString());
  }

  @Test
  void shouldWithdrawTheRequestOnTimeout() throws IOException {
    assertEquals(1, run("--to", "1"));
    assertTrue(err.toString().contains("has no register"), err.toString());
    Files.createFile(directory.resolve("register"));
    assertEquals(1, run("--to", "1", "--wait", "0"));
    assertTrue(err.toString().contains("no response within"), err.toString());
    assertFalse(Files.exists(directory.resolve("MOVE")));
  }
}
