package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.hotpair.engine.config.Settings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;

class HostProcessTest {
  @Test
  void shouldFailOnlyThePollingComponentAndOutliveTheOthers() throws Exception {
    RuntimeException divergence = new IllegalStateException("diverged");
    List<Throwable> ofOther = new CopyOnWriteArrayList<>();
    CompletableFuture<Throwable> ofPolling = new CompletableFuture<>();
    HostProcess process = HostProcess.ofReplicas(Settings.defaults(), 2);
    Aeron aeron = process.driver().aeron();
    AutoCloseable other = process.listen(ofOther::add);
    try (other;
        process) {
      AutoCloseable turns = process.start(new Polling(aeron, divergence), ofPolling::complete);
      assertSame(divergence, ofPolling.get(60, TimeUnit.SECONDS));
      turns.close();
      assertEquals(-1, ofOther.indexOf(divergence));

      process.close();
      assertFalse(aeron.isClosed(), "the other component still uses the driver");
      assertThrows(IllegalStateException.class, () -> process.listen(error -> {}));
    }
    assertTrue(aeron.isClosed());
  }

  /** Does what Aeron does when a fragment handler throws. */
  private record Polling(Aeron aeron, RuntimeException thrown) implements Agent {
    @Override
    public int doWork() {
      aeron.context().subscriberErrorHandler().onError(thrown);
      throw new AgentTerminationException();
    }

    @Override
    public String roleName() {
      return "polling";
    }
  }
}
