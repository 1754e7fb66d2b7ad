package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManifestRetentionTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void aManifestFromShortlyBeforeACopyShouldOutliveTheCopy() {
    long copyMs = ManifestRetention.COPY_TIME.toMillis();
    List<Long> numbers = new ArrayList<>();
    for (int second = 0; second < 3 * 3600; second += 7) {
      Instant now = START.plusSeconds(second);
      numbers.add(0, ManifestRetention.nextNumber(numbers, now));
      numbers = new ArrayList<>(ManifestRetention.kept(numbers, now));

      long copyStart = Math.max(START.toEpochMilli(), now.toEpochMilli() - copyMs);
      long oldest = numbers.get(numbers.size() - 1);
      assertTrue(oldest <= copyStart, "at " + now);
      assertTrue(copyStart - oldest <= ManifestRetention.PERIOD.toMillis() + 7000, "at " + now);
      assertTrue(numbers.size() <= 18, "at " + now);
    }
  }

  @Test
  void aClockThatWasSetBackShouldNotBreakTheOrderOrTheBound() {
    List<Long> numbers = new ArrayList<>(List.of(START.toEpochMilli()));
    Instant earlier = START.minusSeconds(86_400);
    for (int run = 0; run < 100; run++) {
      numbers.add(0, ManifestRetention.nextNumber(numbers, earlier));
      numbers = new ArrayList<>(ManifestRetention.kept(numbers, earlier));
    }

    assertEquals(START.toEpochMilli() + 100, numbers.get(0));
    assertEquals(6, numbers.size());
  }
}
