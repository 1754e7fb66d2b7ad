package io.hotpair.benchmarks.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TableTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "0.000372867; 0.000373",
        "0.0164; 0.0164",
        "0.25; 0.250",
        "1.5; 1.50",
        "17.28; 17.3",
        "11286221; 11,286,221",
        "-0.5; -0.500",
        "0; 0",
        "NaN; unknown"
      })
  void shouldShowThreeSignificantDigitsForSmallNumbers(double value, String text) {
    assertEquals(text, Table.number(value));
  }
}
