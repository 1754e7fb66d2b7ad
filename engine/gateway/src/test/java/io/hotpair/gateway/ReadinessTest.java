package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.service.Operation;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
import io.hotpair.testing.LongStateService;
import io.hotpair.testing.TestTimeouts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

class ReadinessTest extends GatewayFixture {
  private final AtomicInteger sessions = new AtomicInteger();

  private final class WithoutOutputs extends LongStateService {
    @Override
    public void onSessionOpen(long sessionId, long timestampNs) {
      sessions.incrementAndGet();
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }
  }

  @Test
  void shouldNeedNeitherOutputsNorTheClustersKeyNorASession() throws Exception {
    Path clusterKey = directory.resolve("pair.key");
    KeyFile.write(clusterKey, List.of(KeyFile.newKey()));
    Path own = directory.resolve("retail.key");
    KeyFile.write(own, List.of("retail " + KeyFile.newKey()));
    pair =
        TestPair.of(WithoutOutputs::new)
            .set(Setting.KEY_FILE, clusterKey)
            .set(Setting.CLIENT_KEYS, own)
            .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US);
    gateway = new RunningGateway(pair.start().settings().with(Setting.KEY_FILE, own));
    gateway.awaitReady();
    assertEquals(0, sessions.get());

    gateway.whileFrozen(() -> {
      gateway.advance(Readiness.HANG_NS + 1);
      assertContains(gateway.whyNotReady(), "thread has been stalled");
    });
    gateway.awaitReady();
  }

  @Test
  void shouldStayReadyDuringAFailover() throws Exception {
    start(Map.of());
    gateway.awaitReady();
    int primary = pair.primary();
    pair.kill(primary);
    pair.restart(primary);
    Await.THREADS.until(
        () -> "a new standby", () -> assertNull(gateway.whyNotReady()), pair::isHot);
  }

  @Test
  void shouldNotTakeAStandbyWithoutAPrimaryForAServingCluster() throws Exception {
    start(Map.of());
    gateway.awaitReady();
    int primary = pair.primary();
    pair.partition(1 - primary, TestPair.WATCHDOG);
    pair.partition(primary, TestPair.WATCHDOG);
    pair.pause(primary);
    assertContains(Await.THREADS.state(gateway::whyNotReady, Objects::nonNull), "NO_PRIMARY");
    gateway.open("md", 1);
    assertNotNull(gateway.whyNotReady());

    pair.resume(primary);
    gateway.awaitReady();
  }
}
