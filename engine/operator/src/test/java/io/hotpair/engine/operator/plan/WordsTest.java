package io.hotpair.engine.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {
  @ParameterizedTest
  @CsvSource({
    "0.0000001, below 1 µs",
    "0.000012, 12 µs",
    "0.0173, 17 ms",
    "2.44, 2.4 s",
    "59.7, 1 min",
    "95, 1 min 35 s",
    "3598, 1 h",
    "7500, 2 h 5 min",
    "86400, 1 day",
    "273600, 3 days 4 h",
    "8640000, 100 days"
  })
  void shouldWriteDurations(double seconds, String text) {
    assertEquals(text, Words.duration(seconds));
  }

  @ParameterizedTest
  @CsvSource({
    "0.00000301, 99.9996 %",
    "0.0000014, 99.9998 %",
    "0.00001, 99.999 %",
    "0.07, 93 %",
    "0.5, 50 %"
  })
  void shouldNotRoundAvailabilityUp(double unavailability, String text) {
    assertEquals(text, Words.availability(unavailability));
  }

  @ParameterizedTest
  @CsvSource({
    "7.217, 7.2 times a year",
    "1.01, once a year",
    "0.98, once a year",
    "0.003, once in 333 years",
    "0.00000001, almost never"
  })
  void shouldWriteFrequencies(double timesAYear, String text) {
    assertEquals(text, Words.frequency(timesAYear));
  }

  @ParameterizedTest
  @CsvSource({"0.96059601, 0.9606", "0.99980001, 0.9998", "0.999999998, 0.999999998", "100, 100"})
  void shouldWriteSignificantDigits(double value, String text) {
    assertEquals(text, Words.decimal(value));
  }
}
