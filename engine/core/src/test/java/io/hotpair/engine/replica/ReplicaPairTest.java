package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.samples.TallyService;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaPairTest {
  @TempDir Path directory;

  @Test
  void shouldAnswerWhatWasSentWhileNoNodeWasThere() {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair = new PairHarness(directory, TallyService::new).startAll()) {
      await("both nodes in their places", pair::isWhole);
      try (HotpairClient client = pair.connect(load)) {
        client.awaitOpen(10_000);
        load.offer(client, 10); // nothing is sent until the client polls
        pair.stop(0);
        pair.stop(1);
        for (int i = 0; i < 1000; i++) {
          client.poll();
        }
        pair.startAll();
        await("both nodes in their places", client::poll, pair::isWhole);
        load.awaitAnswers(client);
      }
    }
  }
}
