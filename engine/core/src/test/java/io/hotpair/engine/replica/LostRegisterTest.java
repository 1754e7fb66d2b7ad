package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.protocol.View;
import io.hotpair.samples.TallyService;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watchdog without a register rebuilds it from the views that the nodes have stored. */
@Tag("slow")
class LostRegisterTest {
  private static final int COUNT = 500;

  @TempDir private Path directory;

  @Test
  void shouldReplaceThePrimaryThoughTheRegisterWasLost() {
    assertGoesOnAfter(PairHarness::loseRegister);
  }

  @Test
  void shouldFailOverAfterTheStandbyWatchdogTakesOver() {
    assertGoesOnAfter(PairHarness::failOverWatchdog);
  }

  private void assertGoesOnAfter(Consumer<PairHarness> event) {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair = new PairHarness(directory, TallyService::new).startAll();
        HotpairClient client = pair.connect(load)) {
      client.awaitOpen(10_000);
      await("both nodes in their places", client::poll, pair::isWhole);
      load.offer(client, COUNT);
      load.awaitAnswers(client);
      final View before = pair.view();

      event.accept(pair);
      await(
          "another watchdog's view", client::poll, () -> pair.view().version() > before.version());
      assertEquals(before.members(), pair.view().members());
      assertEquals(before.epoch(), pair.view().epoch());

      int primary = pair.primary();
      pair.stop(primary);
      await("the other one", client::poll, () -> pair.primary() == 1 - primary);
      load.offer(client, COUNT);
      load.awaitAnswers(client);
      pair.start(primary);
      await("both nodes in their places again", client::poll, pair::isWhole);
    }
  }
}
