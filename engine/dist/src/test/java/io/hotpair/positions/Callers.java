package io.hotpair.positions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.JsonReader;
import io.hotpair.positions.Application.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Request threads with an account each. A thread buys one share with each request, and repeats the
 * request until a gateway returns its fill. So its nth request must leave the position n.
 */
final class Callers implements AutoCloseable {
  static final int THREADS = 24;

  private static final int REQUESTS_IN_A_ROUND = 30;
  private static final int FAULT_AFTER = THREADS * REQUESTS_IN_A_ROUND / 3;

  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

  /** The acknowledged fills by number, in the form of their database rows. */
  private final Map<Long, String> fills = new ConcurrentSkipListMap<>();

  private int requestsPerThread;

  /** Kills a process, and restarts it if the requests cannot continue without it. */
  interface Fault {
    void inject() throws Exception;
  }

  static String account(int thread) {
    return "account-" + thread;
  }

  /**
   * Sends a round of requests. One thread injects the fault a third of the way through, while the
   * others are in mid-request. At the end each thread repeats its first request, as a caller does
   * that has lost a response from before the fault.
   */
  void round(List<Application> gateways, Fault fault) throws Exception {
    int first = requestsPerThread + 1;
    requestsPerThread += REQUESTS_IN_A_ROUND;
    AtomicInteger acknowledged = new AtomicInteger();
    CompletionService<Void> results = new ExecutorCompletionService<>(threads);
    for (int i = 0; i < THREADS; i++) {
      String account = account(i);
      var unused =
          results.submit(() -> {
            for (int request = first; request < first + REQUESTS_IN_A_ROUND; request++) {
              order(gateways, account, request);
              if (acknowledged.incrementAndGet() == FAULT_AFTER) {
                fault.inject();
              }
            }
            order(gateways, account, first);
            return null;
          });
    }
    for (int i = 0; i < THREADS; i++) {
      results.take().get();
    }
  }

  private void order(List<Application> gateways, String account, long request) throws Exception {
    String id = account + "." + request;
    String json =
        "{\"account\": \"%s\", \"symbol\": \"ACME\", \"quantity\": 1, \"createdAt\": \"%s\"}"
            .formatted(account, Instant.now());
    AtomicReference<Reply> reply = new AtomicReference<>();
    Application.WAIT.until(
        () -> "the fill of " + id + " from " + gateways + ": " + reply,
        () -> {
          for (Application gateway : gateways) {
            reply.set(gateway.put("/orders/" + id, json));
            if (reply.get().status() == 200) {
              return true;
            }
            assertTrue(List.of(0, 503, 504).contains(reply.get().status()), reply::toString);
          }
          return false;
        });

    Map<String, Object> fill = JsonReader.object(reply.get().body());
    assertEquals(request, fill.get("position"), () -> id + " was not applied once: " + fill);
    long number = (Long) fill.get("number");
    String row = number + " " + id + " " + account + " ACME 1 " + request;
    assertEquals(row, fills.computeIfAbsent(number, key -> row));
  }

  int requestsPerThread() {
    return requestsPerThread;
  }

  /** The rows that the acknowledged fills must produce, in order. */
  List<String> expectedRows() {
    return List.copyOf(fills.values());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
