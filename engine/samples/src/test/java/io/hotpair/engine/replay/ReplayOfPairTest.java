package io.hotpair.engine.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.service.Operation;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.StrictListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the journals of a real pair. */
@Tag("slow")
class ReplayOfPairTest {
  private static final int COUNT = 5_000;
  private static final long SEED = 11;

  @TempDir Path directory;

  /** Records a client's answers in operation order. */
  private static final class Answers implements StrictListener {
    private final List<Integer> hashes = new ArrayList<>();

    @Override
    public void onAnswer(
        long clientSequence,
        long sequence,
        int nodeId,
        DirectBuffer buffer,
        int offset,
        int length) {
      assertEquals(hashes.size() + 1, clientSequence);
      hashes.add(hash(buffer, offset, length));
    }
  }

  private static int hash(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return Arrays.hashCode(bytes);
  }

  @Test
  void shouldReplayTheAnswersThatClientsGotAndTheSameStateFromBothJournals() {
    Answers answers = new Answers();
    OrderBookService[] live = {new OrderBookService(), new OrderBookService()};
    int[] made = {0};
    long session;
    try (TestPair pair =
        TestPair.of(() -> live[made[0]++])
            .set(Setting.DIR, directory)
            .set(Setting.PATIENCE_FLOOR_US, Duration.ofSeconds(5))
            .start()) {
      try (HotpairClient client = pair.connect(answers);
          OperationSource source = FlowSources.generatedOrders(SEED, COUNT)) {
        session = client.sessionId();
        offerAll(client, source);
        while (answers.hashes.size() < COUNT) {
          client.poll();
        }
      }
      pair.awaitLevel();
    }
    for (int node = 0; node < 2; node++) {
      assertReplays(node, session, answers.hashes, live[node].digest());
    }
  }

  private static void offerAll(HotpairClient client, OperationSource source) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[OperationSource.MAX_OPERATION_LENGTH]);
    for (int n = source.next(bytes, 0); n >= 0; n = source.next(bytes, 0)) {
      while (client.offer(bytes, 0, n) <= 0) {
        client.poll();
      }
    }
  }

  private void assertReplays(int node, long session, List<Integer> answers, long digest) {
    List<Integer> replayed = new ArrayList<>();
    OrderBookService service = new OrderBookService();
    JournalReplay.Context context =
        new JournalReplay.Context()
            .directory(directory.resolve("node-" + node))
            .service(service)
            .listener((Operation operation, DirectBuffer answer, int length) -> {
              assertEquals(session, operation.sessionId());
              replayed.add(hash(answer, 0, length));
            });
    try (JournalReplay replay = JournalReplay.open(context)) {
      assertTrue(replay.run() > COUNT);
    }
    assertEquals(answers, replayed);
    assertEquals(digest, service.digest());
  }
}
