package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.testing.StrictListener;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Queries that bypass the journal reflect everything that their client has seen, whichever node
 * answers.
 */
@Tag("slow")
class QueryTest implements StrictListener {
  private static final int OPERATIONS = 2_000;

  @TempDir private Path directory;
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Long.BYTES]);
  private final LongArrayList seenWhenAsked = new LongArrayList();
  private long counted;
  private long seenByQuery;
  private long answeredQueries;
  private String refusal;

  private void ask(HotpairClient client, byte what) {
    buffer.putByte(0, what);
    await("room", client::poll, () -> client.query(buffer, 0, 1) > 0);
    seenWhenAsked.addLong(counted);
  }

  private void countAndAsk(HotpairClient client) {
    for (int i = 0; i < OPERATIONS; i++) {
      await("room", client::poll, () -> client.offer(buffer, 0, 1) > 0);
      ask(client, QueriedCounter.COUNT);
    }
    await(
        "all is answered",
        client::poll,
        () -> client.unanswered() == 0 && client.openQueries() == 0);
  }

  @Test
  void shouldReadWhatTheClientHasWrittenThroughAFailover() {
    try (PairHarness pair = new PairHarness(directory, QueriedCounter::new).startAll();
        HotpairClient client = pair.connect(this)) {
      client.awaitOpen(20_000);
      await("both are members", client::poll, pair::isWhole);
      countAndAsk(client);
      pair.stop(pair.primary());
      countAndAsk(client);
      ask(client, QueriedCounter.COUNT);
      await("an answer", client::poll, () -> client.openQueries() == 0);
      assertEquals(2 * OPERATIONS, seenByQuery, "the last question comes after all answers");
      assertEquals(2 * OPERATIONS + 1, answeredQueries, "each question is answered once");
    }
  }

  @Test
  void shouldReportARefusedQueryAndKeepServing() {
    try (PairHarness pair = new PairHarness(directory, QueriedCounter::new).startAll();
        HotpairClient client = pair.connect(this)) {
      client.awaitOpen(20_000);
      ask(client, QueriedCounter.THROW);
      await("a refusal", client::poll, () -> refusal != null);
      assertTrue(refusal.contains("no such thing"), refusal);
      refusal = null;
      ask(client, QueriedCounter.TOO_LONG);
      await("a refusal", client::poll, () -> refusal != null);
      assertTrue(refusal.contains("too long"), refusal);
      ask(client, QueriedCounter.COUNT);
      await("an answer", client::poll, () -> answeredQueries == 1);
      assertThrows(
          IllegalArgumentException.class,
          () -> client.query(new UnsafeBuffer(new byte[2048]), 0, 2048));
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer answer, int offset, int length) {
    counted = answer.getLong(offset);
  }

  @Override
  public void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer answer, int offset, int length) {
    long count = answer.getLong(offset);
    long seen = seenWhenAsked.getLong((int) query - 1);
    assertTrue(count >= seen, () -> count + ", asked when " + seen + " were answered");
    assertTrue(count >= seenByQuery, () -> count + " after " + seenByQuery);
    assertTrue(count <= 2 * OPERATIONS && counted <= 2 * OPERATIONS);
    seenByQuery = count;
    answeredQueries++;
  }

  @Override
  public void onQueryRefused(long query, String reason) {
    refusal = reason;
  }
}
