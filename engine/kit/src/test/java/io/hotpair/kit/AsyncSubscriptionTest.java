package io.hotpair.kit;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.AsyncSubscription;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.NotAppliedException;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.QueryPosition;
import io.hotpair.engine.client.Response;
import io.hotpair.samples.LateSubscriber;
import io.hotpair.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Positions in answers, and the futures client's outputs, on a real pair. */
@Tag("slow")
class AsyncSubscriptionTest implements OutputListener {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final byte[] ENTRY = {1};

  @RegisterExtension final TestPair pair = SteadyPair.of(LedgerService::new);
  private final List<Long> received = new CopyOnWriteArrayList<>();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> stopped = new CompletableFuture<>();

  @Override
  public void onOutput(Output output) {
    received.add(output.buffer().getLong(output.offset()));
  }

  @Override
  public void onStopped(String reason) {
    stopped.complete(reason);
  }

  private AsyncClient connect() {
    return AsyncClient.connect(
        new AsyncClientContext()
            .settings(pair.settings())
            .sessionName("desk")
            .errorHandler(errors::add));
  }

  private FollowerContext ofOwner() {
    return new FollowerContext().owner(LedgerService.OWNER).listener(this);
  }

  private static void submit(AsyncClient client, int count) {
    for (int i = 0; i < count; i++) {
      client.submit(ENTRY, TIMEOUT).join();
    }
  }

  private void expect(long first, long last) {
    Await.THREADS.state(received::size, size -> size > last - first);
    assertEquals(LongStream.rangeClosed(first, last).boxed().toList(), received);
  }

  @Test
  void shouldContinueAnOwnersOutputsAfterTheStateThroughAFailover() {
    try (AsyncClient client = connect()) {
      assertEquals(
          0,
          client
              .queryWithPosition(LedgerService.STREAM, ENTRY, TIMEOUT)
              .join()
              .position()
              .number());
      submit(client, 5);
      Response state = client.queryWithPosition(LedgerService.OWNER, ENTRY, TIMEOUT).join();
      assertEquals(Long.BYTES, state.bytes().length);
      assertEquals(5, state.buffer().getLong(0));
      submit(client, 5);
      client.subscribe(ofOwner().after(state.position()));
      expect(6, 10);
      pair.kill(pair.primary());
      submit(client, 5);
      expect(6, 15);
    }
    assertFalse(stopped.isDone());
  }

  @Test
  void shouldStartFromTheStateAsTheManualShows() {
    AsyncClient client = pair.client();
    submit(client, 3);
    LateSubscriber.join(client, ENTRY, state -> received.add(state.getLong(0)), this);
    submit(client, 2);
    expect(3, 5);
  }

  @Test
  void shouldLetTheListenerThrowAndWaitForRequests() {
    try (AsyncClient client = connect()) {
      AtomicInteger calls = new AtomicInteger();
      client.subscribe(
          ofOwner()
              .listener(output -> {
                if (calls.incrementAndGet() % 3 == 0) {
                  throw new IllegalStateException("busy");
                }
                submit(client, output.number() < 6 ? 1 : 0);
                onOutput(output);
              }));
      submit(client, 1);
      expect(1, 6);
      assertEquals(2, errors.stream().filter(error -> "busy".equals(error.getMessage())).count());
    }
  }

  @Test
  void shouldStopWithAFencedClient() {
    try (AsyncClient client = connect()) {
      AsyncSubscription subscription = client.subscribe(ofOwner());
      submit(client, 1);
      expect(1, 1);
      try (AsyncClient successor = connect()) {
        successor.opened().join();
        assertEquals(stopped.join(), client.status().problem());
        assertEquals(stopped.join(), subscription.problem());
        assertEquals(
            NotAppliedException.Reason.FENCED,
            assertThrows(NotAppliedException.class, () -> client.subscribe(ofOwner())).reason());
      }
    }
  }

  @Test
  void shouldRefuseThePositionOfAnotherCluster() {
    try (TestPair other = SteadyPair.of(LedgerService::new).start();
        AsyncClient client = connect()) {
      AsyncClient stranger = other.client();
      submit(stranger, 1);
      submit(client, 2);
      client.subscribe(
          ofOwner()
              .after(
                  stranger
                      .queryWithPosition(LedgerService.OWNER, ENTRY, TIMEOUT)
                      .join()
                      .position()));
      assertContains(stopped.join(), "history differs");
      assertEquals(List.of(), received);
    }
  }

  @Test
  void shouldNameTheStreamsIfTheWantedOneIsMissing() {
    assertFails(
        CompletionException.class,
        pair.client().queryWithPosition("typo", ENTRY, TIMEOUT)::join,
        "there is no stream 'typo'. The streams are [entries]");
  }

  @Test
  void shouldRefuseAStartThatDoesNotFitTheState() {
    AsyncClient client = pair.client();
    QueryPosition position =
        client.queryWithPosition(LedgerService.OWNER, ENTRY, TIMEOUT).join().position();
    assertFails(
        IllegalStateException.class,
        () -> client.subscribe(ofOwner().owner(8).after(position)),
        "the same stream or owner");
    assertFails(
        IllegalStateException.class,
        () -> client.subscribe(ofOwner().after(position).positionFile(Path.of("unused"))),
        "Set only one of them");
  }

  @Test
  void shouldDeliverAllThatFollowsTheConnection() {
    AsyncClient client = pair.client();
    AsyncSubscription subscription = client.subscribe(ofOwner().fromNow());
    subscription.connected().join();
    submit(client, 3);
    expect(1, 3);
    subscription.close();
    assertEquals("The subscription was closed.", subscription.problem());
  }
}
