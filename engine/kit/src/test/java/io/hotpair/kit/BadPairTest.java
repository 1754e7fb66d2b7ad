package io.hotpair.kit;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.testing.Await;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BadPairTest {
  @Test
  void shouldNameASettingThatCannotBeUsed() {
    assertRefused(Setting.RING_SIZE, 1000);
    assertRefused(Setting.CHANNEL, "ipc");
    assertRefused(Setting.THREADS, "dedicated");
  }

  private static void assertRefused(Setting setting, Object value) {
    TestPair pair = TestPair.of(TallyService::new).set(setting, value);
    SettingsException refused = assertThrows(SettingsException.class, pair::start);
    assertTrue(refused.getMessage().startsWith(setting.key()), refused.getMessage());
  }

  @Test
  @Tag("slow")
  void shouldReportANonDeterministicService() {
    AtomicInteger instances = new AtomicInteger();
    try (TestPair pair =
            SteadyPair.of(() -> new TallyService(instances.getAndIncrement())).start();
        TallyClient client = new TallyClient(pair)) {
      client.add(200);
      AssertionError failed = assertThrows(AssertionError.class, () -> awaitNotHot(pair));
      assertTrue(
          failed.getMessage().contains("the service is not deterministic"), failed.getMessage());
    }
  }

  /**
   * Waits for the diverged node to leave the view, and then for it to rejoin, which never happens.
   */
  private static void awaitNotHot(TestPair pair) {
    Await.BUSY.within(Await.THREADS.timeout()).until("a node fails", () -> !pair.isHot());
    pair.awaitHot();
  }

  @Test
  @Tag("slow")
  void shouldReportAReadBeyondTheOperation() {
    try (TestPair pair = SteadyPair.of(TallyService::new).start()) {
      AssertionError failed =
          assertThrows(
              AssertionError.class,
              () -> {
                pair.ask(new UnsafeBuffer(new byte[Integer.BYTES]));
                pair.afterEach(null);
              });
      assertContains(failed.getMessage(), "reads 8 bytes", "only 4 bytes", "TallyService.java");
    }
  }

  @Test
  void shouldReportThatThePairWasNotStarted() {
    TestPair pair = TestPair.of(TallyService::new);
    assertEquals(
        "this pair is not running: annotate the field with @RegisterExtension, or call start()",
        assertThrows(IllegalStateException.class, pair::primary).getMessage());
  }
}
