package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.message.IngressHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule C2: a fenced process that is still alive receives the reason. */
@Tag("slow")
class FencedClientTest {
  private static final long SETTLE_NS = 10 * RelayPair.STEP_NS;

  @Test
  void shouldRepeatTheNoticeToAnIdleClientThatProbes(@TempDir Path directory) {
    try (RelayPair pair = new RelayPair(directory)) {
      for (long sessionId : List.of(1L, 2L)) {
        pair.open(sessionId);
        pair.pass(SETTLE_NS);
        pair.openName(sessionId, "gateway", pair.primary.replicated().generationOf("gateway"));
        pair.pass(SETTLE_NS);
      }
      pair.answers.clear(); // the client was disconnected, and missed the notice

      for (int probe = 0; probe < 2; probe++) {
        pair.offer(1, IngressHandler.PROBE);
        pair.offer(2, IngressHandler.PROBE);
        pair.pass(SETTLE_NS);
      }
      assertEquals(Set.of("SESSION_NAME 1", "SESSION_OPENED 2.0"), Set.copyOf(pair.answers));
    }
  }
}
