package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TestPairTest {
  @RegisterExtension final TestPair pair = SteadyPair.of(TallyService::new);

  private final UnsafeBuffer one = new UnsafeBuffer(new byte[Long.BYTES]);

  TestPairTest() {
    one.putLong(0, 1);
  }

  @Test
  void shouldLoseNothingWhenEachNodeInTurnIsKilled() {
    try (TallyClient client = new TallyClient(pair)) {
      assertEquals(100, client.add(100));
      int first = pair.primary();
      pair.kill(first);
      assertEquals(200, client.add(100));
      assertEquals(1 - first, pair.primary());
      assertFalse(pair.isHot());
      pair.restart(first);
      pair.awaitHot();
      assertEquals(1 - first, pair.primary());
      pair.kill(1 - first);
      assertEquals(300, client.add(100));
      assertEquals(first, pair.primary());
    }
  }

  @Test
  @Tag("slow")
  void shouldReplaceAStalledPrimary() {
    try (TallyClient client = new TallyClient(pair)) {
      int first = pair.primary();
      pair.pause(first);
      assertEquals(100, client.add(100));
      assertEquals(1 - first, pair.primary());
      pair.resume(first);
      pair.awaitHot();
      assertEquals(200, client.add(100));
    }
  }

  @Test
  @Tag("slow")
  void shouldServeWhileTheWatchdogIsPartitionedFromThePrimary() {
    int first = pair.primary();
    for (int tally = 1; tally <= 300; tally++) {
      if (tally == 100) {
        pair.partition(first, TestPair.WATCHDOG);
      }
      if (tally == 200) {
        pair.heal(first, TestPair.WATCHDOG);
        pair.awaitHot();
      }
      assertEquals(tally, pair.ask(one).getLong(0));
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepThePrimaryWhenTheNodesArePartitioned() {
    try (TallyClient client = new TallyClient(pair)) {
      int first = pair.primary();
      pair.partition(0, 1);
      assertEquals(100, client.add(100));
      assertEquals(first, pair.primary());
      assertFalse(pair.isHot());
      pair.heal(0, 1);
      pair.awaitHot();
      assertEquals(200, client.add(100));
    }
  }
}
