package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.RulesRequests;
import io.hotpair.engine.kernel.model.RuleVersions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RulesCommandTest {
  @TempDir private Path directory;

  private CommandRun run(String... arguments) {
    return CommandRun.of(List.of("rules", "--set", "hotpair.dir=" + directory), arguments);
  }

  /** Runs the command against a fake node that is waiting for nodes 1 and 2. */
  private CommandRun runBesideANode(String... arguments) throws Exception {
    CompletableFuture<CommandRun> command = CompletableFuture.supplyAsync(() -> run(arguments));
    RulesRequests requests = new RulesRequests(directory);
    try (EventLog log = EventLog.open(directory.resolve("events.jsonl"), "node-0")) {
      while (!command.isDone()) {
        requests.serve(RulesCommandTest::raise, log);
      }
    }
    return command.get();
  }

  private static String raise(RuleVersions next, long without) {
    boolean isAll = next.equals(new RuleVersions(6, 2)) && without == 0b110;
    return isAll ? "raised: 6.2" : "not raised: 6.2 wait";
  }

  @Test
  void shouldNameRulesAndNodesToThePrimary() throws Exception {
    CommandRun raised = runBesideANode("6.2", "--without", "1,2");
    assertEquals(0, raised.exitCode(), raised::err);
    assertEquals("raised: 6.2", raised.out().strip());
    CommandRun refused = runBesideANode("6.2", "--without", "1");
    assertEquals(1, refused.exitCode());
    assertTrue(refused.err().contains("not raised: 6.2 wait"), refused.err());
  }

  @Test
  void shouldRejectInvalidArguments() {
    assertTrue(run("6", "--without", "1").err().contains("'6' is not a rules version"));
    assertTrue(run("6.2", "--without", "b").err().contains("'b' is not a node id"));
    assertTrue(run("6.2", "--without", "64").err().contains("from 0 to 31, not 64"));
  }
}
