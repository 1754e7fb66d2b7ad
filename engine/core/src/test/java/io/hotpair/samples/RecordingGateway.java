package io.hotpair.samples;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.Response;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Applies each request once, however often it is retried, and across restarts of the gateway. */
final class RecordingGateway {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final AsyncClient client;

  /** Stands in for a table in the gateway's database. */
  private final Map<String, Entry> requests;

  record Entry(long generation, long clientSequence) {}

  private static final class DuplicateRequest extends Exception {
    private static final long serialVersionUID = 1;
  }

  RecordingGateway(AsyncClient client, Map<String, Entry> requests) {
    this.client = client;
    this.requests = requests;
  }

  CompletableFuture<Response> submitOnce(String requestId, byte[] operation) {
    return client
        .submit(operation, TIMEOUT, (generation, number) -> record(requestId, generation, number))
        .exceptionallyCompose(failure -> {
          if (!(failure.getCause() instanceof DuplicateRequest)) {
            return CompletableFuture.failedFuture(failure);
          }
          Entry first = requests.get(requestId);
          return client.outcome(first.generation(), first.clientSequence(), TIMEOUT);
        });
  }

  private void record(String requestId, long generation, long number) throws DuplicateRequest {
    synchronized (requests) { // one serializable transaction
      if (requests.values().stream().anyMatch(entry -> entry.generation() > generation)) {
        throw new IllegalStateException("Another process has taken over.");
      }
      requests.values().removeIf(entry -> entry.clientSequence() >= number);
      if (requests.putIfAbsent(requestId, new Entry(generation, number)) != null) {
        throw new DuplicateRequest();
      }
    }
  }
}
