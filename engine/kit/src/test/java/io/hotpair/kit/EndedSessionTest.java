package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutcomeUnknownException;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.session.SessionName;
import io.hotpair.testing.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients whose session or name has ended without their knowledge. */
@Tag("slow")
class EndedSessionTest implements AnswerListener {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final byte[] ENTRY = {1};

  private final TestPair pair = SteadyPair.of(LedgerService::new);
  private String lostBecause;

  @Override
  public void onAnswer(long number, long sequence, int node, DirectBuffer in, int at, int length) {}

  @Override
  public void onSessionLost(String reason) {
    lostBecause = reason;
  }

  @AfterEach
  void close() {
    pair.close();
  }

  @Test
  void shouldSendNothingIntoASessionThatExpiredDuringAPause() {
    pair.set(Setting.SESSION_TIMEOUT_MS, 1_500).start();
    // The cluster's timeout counts, not the client's.
    ClientContext context =
        new ClientContext().settings(pair.settings()).set(Setting.SESSION_TIMEOUT_MS, 600_000);
    try (HotpairClient client = HotpairClient.connect(context.listener(this))) {
      client.awaitOpen(TIMEOUT.toMillis());
      long pausedNs = System.nanoTime();
      Await.THREADS.state(
          () -> Duration.ofNanos(System.nanoTime() - pausedNs), pause -> pause.toMillis() > 1_500);

      assertEquals(HotpairClient.CLOSED, client.offer(new UnsafeBuffer(ENTRY), 0, 1));
      client.poll();
      assertNotNull(lostBecause);
    }
  }

  @Test
  void shouldNotSettleAnOperationOfAReleasedNameByTheNewNumbers() {
    pair.start();
    AsyncClientContext named = new AsyncClientContext().sessionName("gateway");
    AsyncClient earlier = pair.client(named);
    earlier.submit(ENTRY, TIMEOUT).join();
    long released = earlier.opened().join().generation();
    ClientContext context =
        new ClientContext().settings(pair.settings()).sessionName(SessionName.of("gateway"));
    try (HotpairClient client = HotpairClient.connect(context.listener(this))) {
      client.awaitOpen(TIMEOUT.toMillis());
      Await.THREADS.state(client::poll, work -> !client.releaseName());
    }

    AsyncClient reusing = pair.client(named);
    assertUnknown(reusing.outcome(released, 1, TIMEOUT));
    assertEquals(1, reusing.submit(ENTRY, TIMEOUT).join().clientSequence());

    AsyncClient last = pair.client(named);
    assertUnknown(last.outcome(released, 1, TIMEOUT));
    long reused = reusing.opened().join().generation();
    assertEquals(2, last.outcome(reused, 1, TIMEOUT).join().buffer().getLong(0));
  }

  private static void assertUnknown(CompletableFuture<Response> outcome) {
    assertInstanceOf(
        OutcomeUnknownException.class,
        assertThrows(CompletionException.class, outcome::join).getCause());
  }
}
