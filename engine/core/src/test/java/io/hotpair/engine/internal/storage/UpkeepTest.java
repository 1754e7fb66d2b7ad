package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpkeepTest {
  @ParameterizedTest
  @CsvSource({"1024, 640", "258, 257", "256, 256", "100, 100", "0, 0"})
  void shouldPauseLinksHalfwayFromTheIntakesLimitToTheJournals(long lowMiB, long linksMiB) {
    assertEquals(linksMiB << 20, Upkeep.linksLowBytes(lowMiB << 20));
  }
}
