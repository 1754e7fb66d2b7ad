package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.testing.Race;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("lincheck")
class DigestSampleRaceTest {
  /** A mix of two samples would be stored with a valid checksum, and stop the next replay. */
  @Test
  void shouldNeverReturnAMixOfTwoSamples() throws Exception {
    new Answer().check(500);
  }

  public static final class Answer extends Race {
    private final DigestSample sample = new DigestSample();
    private StoredDigest seen;

    public Answer() {
      sample.put(1, 11, 1, 100);
      sample.request();
      threads(() -> sample.put(2, 22, 3, 200), () -> seen = sample.get(SkipTable.NONE));
    }

    @Override
    protected void verify() {
      StoredDigest next =
          new StoredDigest(2, 22, 3, StoredDigest.historyOf(2, 200, SkipTable.NONE));
      assertTrue(seen == null || seen.equals(next));
      assertEquals(next, sample.get(SkipTable.NONE));
    }
  }
}
