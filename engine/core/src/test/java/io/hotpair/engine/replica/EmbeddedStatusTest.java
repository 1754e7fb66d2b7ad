package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.samples.TallyService;
import io.hotpair.testing.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Status and switchover work for embedded processes as they do for processes that the commands
 * started.
 */
@Tag("slow")
class EmbeddedStatusTest {
  @TempDir private Path directory;

  private ProcessState watchdog() {
    List<ProcessState> found = ProcessState.of(directory);
    assertEquals(1, found.size(), "processes with the watchdog's directory");
    return found.get(0);
  }

  private static ProcessState node(PairHarness pair, int nodeId) {
    List<ProcessState> found = ProcessState.of(pair.journal(nodeId));
    assertEquals(1, found.size(), "processes with the directory of node " + nodeId);
    return found.get(0);
  }

  @Test
  void shouldShowAndMoveAnEmbeddedPair() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.startAll();
      await(
          "every process reports full redundancy",
          () ->
              watchdog().troubles().isEmpty()
                  && node(pair, 0).troubles().isEmpty()
                  && node(pair, 1).troubles().isEmpty());
      assertEquals("watchdog", watchdog().process().name());
      assertEquals("node-1", node(pair, 1).process().name());

      int former = pair.primary();
      String answer = new MoveRequests(directory).ask(former, MoveRequests.ANY, 20);
      assertTrue(answer.startsWith("moved: node " + (1 - former) + " is primary"), answer);
      await(
          "it is shown as primary",
          () -> node(pair, 1 - former).own().state().equals("sequencing"));
      assertEquals("primary", node(pair, 1 - former).own().role());
      Map<String, Object> follower =
          Await.THREADS.state(
              () -> node(pair, former).toJson(), it -> "hot".equals(it.get("state")));
      assertEquals((long) ReplicatedState.RULES, follower.get("rulesOfHotpair"));
      assertEquals((long) new TallyService().rulesVersion(), follower.get("rulesOfTheService"));
    }
    assertEquals(List.of(), ProcessState.of(directory));
  }

  @Test
  void shouldNeverShowAStoppedProcessAsServing() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.startAll();
      await("the pair is fully redundant", () -> watchdog().troubles().isEmpty());
      int gone = pair.primary();
      pair.stop(gone);
      await("the other one is primary", () -> pair.primary() == 1 - gone);
      await(
          "the watchdog has shown that",
          () -> watchdog().nodes().get(1 - gone).role().equals("primary"));
      assertFalse(watchdog().nodes().get(gone).isServing(), watchdog().toString());
      await("it is silent", () -> watchdog().nodes().get(gone).role().equals(NodeStatus.SILENT));
      String trouble = String.join("; ", watchdog().troubles());
      assertTrue(trouble.contains("node " + gone + " has sent no heartbeat for "), trouble);
      assertEquals(List.of("1 of 2 nodes are serving"), node(pair, 1 - gone).troubles());
    }
  }

  @Test
  void shouldReportAStalledProcess() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new);
        Replica driven =
            Replica.launch(
                new ReplicaContext()
                    .settings(pair.settings(0))
                    .service(new TallyService())
                    .drivenByCaller())) {
      driven.doWork(); // no further updates, as if its thread had stopped
      await("its age is seen", () -> node(pair, 0).own().role().equals(NodeStatus.SILENT));
      String trouble = String.join("; ", node(pair, 0).troubles());
      assertTrue(trouble.contains("the process has been stalled for "), trouble);
    }
  }
}
