package positions;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.NotAppliedException;
import io.hotpair.engine.client.OutcomeUnknownException;
import io.hotpair.engine.client.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Makes it safe for a caller to repeat a request. The outcomes of recent orders are in memory only.
 * After a restart or a failover they come from the session's cached responses, because each fill
 * contains its request id. A recent order that is missing there was not applied and never will be.
 */
final class RecentOrders {
  /** More than the nodes cache, plus the orders that the client can have pending. */
  private static final int CAPACITY = 100_000;

  private final Map<String, CompletableFuture<Fill>> byRequestId = new LinkedHashMap<>();
  private final AsyncClient client;

  RecentOrders(AsyncClient client, List<Response> cached) {
    this.client = client;
    for (Response response : cached) {
      Fill fill = fillOf(response);
      byRequestId.put(fill.order().requestId(), CompletableFuture.completedFuture(fill));
    }
  }

  /** Submits the order, unless its request id is in flight or was applied. */
  synchronized CompletableFuture<Fill> submitOnce(Order order) {
    String id = order.requestId();
    CompletableFuture<Fill> known = byRequestId.get(id);
    if (known != null) {
      return known;
    }
    CompletableFuture<Fill> outcome = new CompletableFuture<>();
    byRequestId.put(id, outcome);
    if (byRequestId.size() > CAPACITY) {
      byRequestId.remove(byRequestId.keySet().iterator().next());
    }
    client
        .submit(order.bytes(), Gateway.TIMEOUT)
        .exceptionallyCompose(RecentOrders::awaitUnknown)
        .thenApply(RecentOrders::fillOf)
        .whenComplete((fill, error) -> settle(id, outcome, fill, error));
    return outcome;
  }

  /** A timeout does not end the wait: the order may still be applied. */
  private static CompletableFuture<Response> awaitUnknown(Throwable error) {
    return error instanceof OutcomeUnknownException unknown
        ? unknown.outcome()
        : CompletableFuture.failedFuture(error);
  }

  private void settle(String id, CompletableFuture<Fill> outcome, Fill fill, Throwable error) {
    if (error == null) {
      outcome.complete(fill);
      return;
    }
    if (error.getCause() instanceof NotAppliedException) {
      synchronized (this) {
        byRequestId.remove(id, outcome); // the caller may try this id again
      }
    }
    outcome.completeExceptionally(error);
  }

  private static Fill fillOf(Response response) {
    return Fill.parse(response.buffer(), 0, response.buffer().capacity());
  }
}
