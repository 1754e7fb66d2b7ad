package io.hotpair.samples;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.replica.PairHarness;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SamplesTest {
  @TempDir Path directory;

  @Test
  void shouldOpenTheGatewayOnThePrimary() {
    GatewaySwitch gateway = new GatewaySwitch();
    try (PairHarness pair = new PairHarness(directory, "multicast", 1, TallyService::new)) {
      pair.start(0, gateway);
      await("the gateway is open", gateway::isOpen);
      assertEquals(0, pair.primary());
    }
  }

  @Test
  @Tag("slow")
  void shouldAnswerInProcessOperationsOnThePrimary() {
    // The sample starts the cluster's only node, which becomes the primary.
    try (PairHarness pair = new PairHarness(directory, "multicast", 1, TallyService::new)) {
      assertEquals(5_000, EmbedSample.run(pair.settings(0), 5_000));
    }
  }
}
