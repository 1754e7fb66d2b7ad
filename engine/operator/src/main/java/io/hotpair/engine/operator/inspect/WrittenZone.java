package io.hotpair.engine.operator.inspect;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/**
 * Resolves a time zone that is written as an offset, a region or an abbreviation. The JDK's parser
 * is not used for abbreviations, because it silently picks one meaning of CST or IST.
 */
final class WrittenZone {
  private record Abbreviation(String name, int hours, String region) {}

  /** Common abbreviations with only one meaning, each with a region that uses it. */
  private static final List<Abbreviation> ABBREVIATIONS =
      List.of(
          new Abbreviation("PDT", -7, "America/Los_Angeles"),
          new Abbreviation("MST", -7, "America/Denver"),
          new Abbreviation("MDT", -6, "America/Denver"),
          new Abbreviation("EST", -5, "America/New_York"),
          new Abbreviation("EDT", -4, "America/New_York"),
          new Abbreviation("WET", 0, "Europe/Lisbon"),
          new Abbreviation("WEST", 1, "Europe/Lisbon"),
          new Abbreviation("CET", 1, "Europe/Berlin"),
          new Abbreviation("CEST", 2, "Europe/Berlin"),
          new Abbreviation("EET", 2, "Europe/Athens"),
          new Abbreviation("EEST", 3, "Europe/Athens"),
          new Abbreviation("SAST", 2, "Africa/Johannesburg"),
          new Abbreviation("MSK", 3, "Europe/Moscow"),
          new Abbreviation("HKT", 8, "Asia/Hong_Kong"),
          new Abbreviation("SGT", 8, "Asia/Singapore"),
          new Abbreviation("JST", 9, "Asia/Tokyo"),
          new Abbreviation("KST", 9, "Asia/Seoul"),
          new Abbreviation("AEST", 10, "Australia/Sydney"),
          new Abbreviation("AEDT", 11, "Australia/Sydney"),
          new Abbreviation("NZST", 12, "Pacific/Auckland"),
          new Abbreviation("NZDT", 13, "Pacific/Auckland"));

  private WrittenZone() {}

  /** Returns the zone's offset at a local time, or throws like {@link WrittenTime#parse}. */
  static ZoneOffset offset(String zone, LocalDateTime local) {
    for (Abbreviation known : ABBREVIATIONS) {
      if (known.name.equalsIgnoreCase(zone)) {
        return inSeason(known, local);
      }
    }
    List<ZoneOffset> offsets = id(zone).getRules().getValidOffsets(local);
    if (offsets.size() != 1) {
      throw refusal(
          "%s, because the clocks change then. Replace %s with an offset",
          offsets.isEmpty() ? "does not exist" : "occurs twice", zone);
    }
    return offsets.get(0);
  }

  /** People write CET or EST in summer too, and then usually mean daylight saving time. */
  private static ZoneOffset inSeason(Abbreviation known, LocalDateTime local) {
    ZoneOffset offset = ZoneOffset.ofHours(known.hours);
    if (!ZoneId.of(known.region).getRules().isValidOffset(local, offset)) {
      throw refusal(
          "is ambiguous: %1$s does not use %2$s at that time. Replace %2$s with %1$s or %3$s",
          known.region, known.name, offset);
    }
    return offset;
  }

  private static ZoneId id(String zone) {
    String name = zone.toUpperCase(Locale.ROOT);
    if (name.matches("Z|UTC?|GMT")) {
      return ZoneOffset.UTC;
    }
    try {
      return name.contains("/")
          ? ZoneId.of(zone)
          : ZoneOffset.of(
              name.replaceFirst("^(UTC|GMT)", "").replaceFirst("(?<=^[+-])(?=\\d:)", "0"));
    } catch (DateTimeException e) {
      throw refusal(
          "has an ambiguous or unknown time zone. Replace %s with an offset such as -06:00, or a"
              + " region such as America/Chicago",
          zone);
    }
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static DateTimeException refusal(String format, Object... values) {
    return new DateTimeException(String.format(Locale.ROOT, format, values));
  }
}
