package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class PairTimeoutsTest {
  @ParameterizedTest
  @CsvSource({
    "PATIENCE_FLOOR_US, 300000, 300000, 400000",
    "PATIENCE_FLOOR_US, 5000000, 5000000, 5000000",
    "PATIENCE_CEILING_US, 300000, 200000, 300000"
  })
  void shouldAcceptEitherBoundOfTheFailureDetectionTimeoutAlone(
      Setting setting, long valueUs, long floorUs, long ceilingUs) {
    try (TestPair pair = TestPair.of(TallyService::new).set(setting, valueUs).start()) {
      assertEquals(floorUs, pair.settings().getLong(Setting.PATIENCE_FLOOR_US));
      assertEquals(ceilingUs, pair.settings().getLong(Setting.PATIENCE_CEILING_US));
    }
  }
}
