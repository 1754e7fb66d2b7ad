package io.hotpair.engine.internal.client;

import static io.hotpair.testing.Await.await;

import io.hotpair.engine.client.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class CompleterTest {
  private final Completer completer = new Completer(1);
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  @Test
  void shouldAddThreadsWhileContinuationsBlockAndEndThemAfterwards() {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    List<CompletableFuture<Void>> continuations = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      CompletableFuture<Integer> future = new CompletableFuture<>();
      continuations.add(
          future.thenRun(() -> {
            threads.add(Thread.currentThread());
            gate.join();
          }));
      completer.complete(future, i, null);
    }
    completer.flush();
    await(
        "each continuation has a thread",
        () -> {
          completer.relieve();
          return threads.size() == 4;
        });
    gate.complete(null);
    continuations.forEach(Futures::result);

    for (long i = 0; i < Completer.CALM_INTERVALS; i++) {
      completer.relieve();
    }
    await("one thread is left", () -> threads.stream().filter(Thread::isAlive).count() == 1);
    completer.shutDown();
    await("no thread is left", () -> threads.stream().noneMatch(Thread::isAlive));
  }
}
