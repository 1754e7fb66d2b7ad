package io.hotpair.engine.operator.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class TimestampsTest {
  private static String read(String text) {
    return Timestamps.text(new Timestamps().convert(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // git log --date=default, iso, iso-strict, rfc, raw and unix
        "Sat Jan 31 13:00:00 2026 +0100",
        "2026-01-31 13:00:00 +0100",
        "2026-01-31T13:00:00+01:00",
        "Sat, 31 Jan 2026 13:00:00 +0100",
        "1769860800 +0100",
        "1769860800",
        // GNU date
        "Sat Jan 31 12:00:00 UTC 2026",
        "Sat Jan 31 07:00:00 EST 2026",
        "Sat Jan 31 09:00:00 -03 2026",
        "Sat Jan 31 01:00:00 PM CET 2026",
        "Sat 31 Jan 12:00:00 GMT 2026",
        "2026-01-31T13+01:00",
        "2026-01-31T13:00+01:00",
        "2026-01-31T13:00:00,000000000+01:00",
        "2026-01-31 13:00:00.000000000+01:00",
        "1769860800000",
        "1769860800000000000",
        // FIX
        "20260131-12:00:00",
        "52=20260131-12:00:00.000",
        "20260131-12:00:00.000000000999",
        "20260131-07:00:00-05",
        "20260131-13:00 Europe/Berlin",
        // JSON, Java, JavaScript and Go
        "\"2026-01-31T12:00:00Z\",",
        "2026-01-31T13:00+01:00[Europe/Berlin]",
        "Sat Jan 31 2026 13:00:00 GMT+0100 (Central European Standard Time)",
        "2026-01-31 13:00:00 +0100 CET",
        // people
        "@1769860800",
        "20260131T120000Z",
        " 2026-01-31t12:00z\n",
        "2026/1/31 7:00 \u221205:00",
        "2026-01-31\u00a017:30 UTC+5:30",
        "31-JAN-2026 12pm utc",
        "Saturday, January 31st, 2026 at 6:00\u202fAM America/Chicago",
        "13:00 CET on 31 January 2026",
      })
  void shouldReadNoonInUtc(String text) {
    assertEquals("2026-01-31T12:00:00Z", read(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-31 12:00:00.123456+00",
        "2026-01-31 17:30:00.123456+05:30",
        "01/31/2026 13:00:00.123456 CET",
        "31/01/2026 12:00:00.123456 UTC",
        "Sat Jan 31 13:00:00.123456 2026 CET",
        "Sat 31 Jan 12:00:00.123456 2026 UTC",
        "31.01.2026 13:00:00.123456 CET",
        "1769860800.123456",
      })
  void shouldReadEveryDateStyleOfPsql(String text) {
    assertEquals("2026-01-31T12:00:00.123456Z", read(text));
  }

  @ParameterizedTest
  @CsvSource({
    "Sun Oct 25 02:30:00 CEST 2026, 2026-10-25T00:30:00Z",
    "Sun Oct 25 02:30:00 CET 2026, 2026-10-25T01:30:00Z",
    "Sun Feb  1 12:05:00 AM UTC 2026, 2026-02-01T00:05:00Z",
    "02/02/2026 1:00 UTC, 2026-02-02T01:00:00Z",
    "2026-01-31T24:00:00Z, 2026-02-01T00:00:00Z",
    "0, 1970-01-01T00:00:00Z",
  })
  void shouldReadEdgeCases(String text, String instant) {
    assertEquals(instant, read(text));
  }

  @ParameterizedTest
  @CsvSource({
    // git log --date=local, short, human and relative
    "Sat Jan 31 12:00:00 2026, missing the time zone",
    "2026-01-31, missing the time of day and the time zone",
    "Sat Jan 31 13:00, four-digit year",
    "11 months ago, date -Ins -d",
    "2026-01-31T12:00:00, missing the time zone",
    "2026-01-31 1:00 PM, missing the time zone",
    "Sat Jan 31 17:30:00 IST 2026, Replace IST with an offset",
    "2026-01-31 06:00 CST, Replace CST with an offset",
    "2026-07-01 12:00 EST, America/New_York or -05:00",
    "01/02/2026 12:00 UTC, 2026-02-01 or 2026-01-02",
    "2026-10-25 02:30 Europe/Berlin, occurs twice",
    "2026-03-29 02:30 Europe/Berlin, does not exist",
    "2026-02-30 12:00 UTC, valid day",
    "Fri Jan 31 12:00:00 UTC 2026, valid day",
    "26-01-31 12:00 UTC, four-digit year",
    "2026-01-31 12:00 UTC +01, not a time",
    "2026-01 12:00 UTC -03, not a time",
    "2026-01-31 25:00 UTC, no 25:00",
    "2026-01-31 13:00 AM UTC, 1 to 12",
    "20260131, no clear unit",
    "34200189000000, counts from midnight",
    "13:00:00.123, missing the date",
    "20260131-130000, missing the time zone",
    "20260131-25:00:00, no 25:00",
    "2026013112, no clear unit",
    "9999-01-01T00:00Z, out of range",
  })
  void shouldRefuseToGuess(String text, String cause) {
    String message = assertThrows(TypeConversionException.class, () -> read(text)).getMessage();
    assertTrue(message.startsWith("'" + text + "' ") && message.contains(cause), message);
  }
}
