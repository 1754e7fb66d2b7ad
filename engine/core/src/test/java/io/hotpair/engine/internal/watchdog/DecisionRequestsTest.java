package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.DecisionRequests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionRequestsTest implements DecisionRequests.Decider {
  private static final long VERSION = 57;
  private static final int SECONDS = 60;

  @TempDir Path directory;
  private long responding = 0b11;

  @Test
  void shouldConfirmTheNodesThatThePlanShowedOrNone() throws IOException {
    DecisionRequests watchdog = DecisionRequests.ofAcceptances(directory);
    DecisionRequests command = DecisionRequests.ofAcceptances(directory);
    assertEquals(0b11, serve(watchdog, () -> command.plan(0, SECONDS)));
    responding = 0b01;
    CompletionException refusal =
        assertThrows(
            CompletionException.class,
            () -> serve(watchdog, () -> command.repeatPlan(0, VERSION, SECONDS)));
    assertEquals("not accepted: a node is silent", refusal.getCause().getMessage());
    assertEquals(0b01, serve(watchdog, () -> command.repeatPlan(0b01, VERSION, SECONDS)));
    responding = 0b111;
    assertEquals(0b11, serve(watchdog, () -> command.repeatPlan(0, VERSION, SECONDS)));
  }

  private long serve(DecisionRequests watchdog, Supplier<DecisionRequests.Plan> request)
      throws IOException {
    CompletableFuture<DecisionRequests.Plan> plan = CompletableFuture.supplyAsync(request);
    try (EventLog log = EventLog.open(directory.resolve("events"), "test")) {
      while (!plan.isDone()) {
        watchdog.serve(this, log);
      }
    }
    return plan.join().nodes();
  }

  @Override
  public Future<DecisionRequests.Plan> plan(long nodes) {
    return (nodes & ~responding) == 0
        ? CompletableFuture.completedFuture(
            new DecisionRequests.Plan(nodes == 0 ? responding : nodes, VERSION, "plan"))
        : CompletableFuture.failedFuture(new IllegalStateException("a node is silent"));
  }

  @Override
  public Future<String> confirm(long nodes, long version) {
    throw new AssertionError("a plan changes nothing");
  }
}
