package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.ResponseUnavailableException;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.EmptySnapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes survive an impossible answer length, and detect another service (S4). */
@Tag("slow")
class CarelessServiceTest {
  private static final String NAME = "counter";

  @TempDir private Path directory;
  private PairHarness pair;

  /** Answers with a count, whose length is the operation's byte. */
  private static final class Counter implements EmptySnapshots {
    private final String name;
    private final long step;
    private long count;

    Counter(String name, long step) {
      this.name = name;
      this.step = step;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      count += step;
      answer.putLong(0, count);
      return operation.buffer().getByte(operation.offset());
    }
  }

  @BeforeEach
  void start() {
    pair = new PairHarness(directory, () -> new Counter(NAME, 1)).startAll();
    await("a pair", pair::isWhole);
  }

  @AfterEach
  void close() {
    pair.close();
  }

  private long count(int answerLength) {
    try (AsyncClient client = AsyncClient.connect(pair.settings(0))) {
      return client
          .submit(new byte[] {(byte) answerLength}, Duration.ofMinutes(1))
          .join()
          .buffer()
          .getLong(0);
    }
  }

  private void restart(int nodeId, Counter service) {
    pair.stop(nodeId);
    pair.launch(nodeId, new ReplicaContext().settings(pair.settings(nodeId)).service(service));
  }

  @Test
  void shouldKeepServingAfterANegativeLength() {
    Throwable error = assertThrows(CompletionException.class, () -> count(-1)).getCause();
    assertInstanceOf(ResponseUnavailableException.class, error);
    assertContains(error.getMessage(), "invalid length");
    assertEquals(2, count(Long.BYTES));
    await(
        "the notice",
        () ->
            pair.replica(pair.primary()).status().notices().stream()
                .anyMatch(
                    notice -> notice.text().contains("ANSWER_INVALID: The service returns -1")));
  }

  @Test
  void shouldRefuseAnotherServiceAndAcceptTheRightOneAfterwards() throws Exception {
    count(Long.BYTES);
    int standby = 1 - pair.primary();
    for (boolean isEmpty : new boolean[] {false, true}) {
      pair.stop(standby);
      if (isEmpty) {
        pair.empty(standby);
      }
      Counter other = new Counter("other", 1);
      restart(standby, other);
      await("the refusal", () -> pair.failure(standby) != null);
      assertContains(pair.failure(standby).getMessage(), "'counter'", "'other'", "name()");
      assertEquals(0, other.count);
      assertFalse(pair.isWhole());
    }
    restart(standby, new Counter(NAME, 1));
    await("a pair", pair::isWhole);
    assertEquals(2, count(Long.BYTES));
  }

  @Test
  void shouldMatchAnAbsentNameWithAny() {
    restart(1 - pair.primary(), new Counter("", 1));
    await("a pair", pair::isWhole);
    assertEquals(1, count(Long.BYTES));
  }

  @Test
  void shouldDetectADivergenceInAQuietCluster() {
    int primary = pair.primary();
    restart(1 - primary, new Counter(NAME, 2));
    await("a pair", pair::isWhole);
    assertTrue(count(Long.BYTES) > 0);
    await("the divergence", () -> pair.failure(1 - primary) != null);
    assertInstanceOf(DivergenceException.class, pair.failure(1 - primary));
    assertNull(pair.failure(primary));
  }
}
