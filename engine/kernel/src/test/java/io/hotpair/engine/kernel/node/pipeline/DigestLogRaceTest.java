package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.testing.Race;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("lincheck")
class DigestLogRaceTest {
  /** A digest of another sequence would stop a healthy standby as diverged. */
  @Test
  void shouldNeverReturnTheDigestThatReplacesAnEntry() throws Exception {
    new Overwrite().check(500);
  }

  public static final class Overwrite extends Race {
    private final DigestLog log = new DigestLog(1);
    private long digest;

    public Overwrite() {
      log.put(1, 11);
      threads(
          () -> log.put(1 + Capacity.KEPT_DIGESTS.production(), 22), () -> digest = log.digest(1));
    }

    @Override
    protected void verify() {
      assertTrue(digest == 11 || digest == DigestLog.NONE);
      assertEquals(22, log.digest(log.lastSequence()));
    }
  }
}
