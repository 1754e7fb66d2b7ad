package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.samples.TallyService;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeated switchovers under load neither lose an operation nor apply one twice. */
@Tag("slow")
class MoveUnderLoadTest {
  private static final int MOVES = 6;
  private static final int OPERATIONS = 2_000;

  @TempDir private Path directory;

  @Test
  void shouldLoseNothingInASwitchover() throws IOException {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair = new PairHarness(directory, TallyService::new).startAll();
        HotpairClient client = pair.connect(load)) {
      client.awaitOpen(10_000);
      for (int i = 0; i < MOVES; i++) {
        load.offer(client, OPERATIONS);
        pair.move(client);
        load.offer(client, OPERATIONS);
      }
      load.awaitAnswers(client);
      assertEquals(null, pair.failure(0));
      assertEquals(null, pair.failure(1));
      pair.stopInSameState(client);
    }
  }
}
