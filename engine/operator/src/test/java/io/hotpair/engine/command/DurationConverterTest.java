package io.hotpair.engine.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.TypeConversionException;

class DurationConverterTest {
  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "6m, PT6M",
    "5 min, PT5M",
    "12H, PT12H",
    "30 days, P30D",
    "2w, P14D"
  })
  void shouldReadCommonSpellings(String text, Duration meant) {
    assertEquals(meant, new DurationConverter().convert(text));
  }

  @ParameterizedTest
  @CsvSource({"6M", "6 months", "30"})
  void shouldRefuseAnUnclearUnit(String text) {
    assertThrows(TypeConversionException.class, () -> new DurationConverter().convert(text));
  }
}
