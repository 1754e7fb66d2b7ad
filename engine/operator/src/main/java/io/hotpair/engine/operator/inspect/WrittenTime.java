package io.hotpair.engine.operator.inspect;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses a point in time as FIX, psql, git, {@code date} and people write it.
 *
 * <p>A restore to the wrong hour loses operations, and is repeated on several hosts. So the result
 * never depends on this host's clock, zone or locale, and a text with two meanings is refused.
 */
final class WrittenTime {
  private static final String EXAMPLE = "Write it like '2026-01-31 13:00:00 +01:00'";

  /** Unix time. The offset that git appends does not change the instant. */
  private static final Pattern NUMBER =
      Pattern.compile("(?<at>@)?(?<number>(?<whole>\\d{1,30})(\\.\\d{1,9})?)( [+-]\\d{4})?");

  private static final Pattern DATE_LIKE_NUMBER =
      Pattern.compile("20\\d\\d(0[1-9]|1[0-2])[0-3]\\d[0-2]\\d");
  private static final Pattern COMPACT = Pattern.compile("^(\\d{8})[T-](\\d\\d)(\\d\\d)(\\d\\d)");

  /** FIX's UTCTimestamp, perhaps with its tag, and the zone of a TZTimestamp. */
  private static final Pattern FIX =
      Pattern.compile(
          "(?:\\d{2,5}=)?(?<date>\\d{8})-(?<time>\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?) ?(?<zone>.*?)[|\\x01]?");

  /** Java's ZonedDateTime, JavaScript and Go name the zone again after the offset. */
  private static final Pattern ZONE_AFTER_OFFSET =
      Pattern.compile(
          "(?<offset>:\\d\\d(?:[.,]\\d+)? ?(?:Z|(?:GMT)?[+-]\\d\\d:?\\d\\d))(?:\\[[\\w/+-]+]| \\([\\p{L} ]+\\)| [A-Z]{3,5})$");

  private static final Pattern TIME_OF_DAY =
      Pattern.compile("\\d\\d?:\\d\\d(:\\d\\d([.,]\\d+)?)?(?i: ?(Z|UTC|[+-][\\d:]+))?");

  private static final Pattern RELATIVE =
      Pattern.compile("(?i)\\b(ago|now|today|yesterday|tomorrow)\\b");

  /** The time of day and its zone. The text around them is the date. */
  private static final Pattern CLOCK =
      Pattern.compile(
          "(?i)((?<=\\d)T|(^|[ _])(?=\\d\\d?(:| ?[ap]m\\b)))"
              + "(?<hour>\\d\\d?)(:(?<minute>\\d\\d)(:(?<second>\\d\\d([.,]\\d{0,9})?))?)?"
              + "( ?(?<half>[ap]m)\\b)?(?<year> \\d{4})?( ?(?<zone>[a-z+-][^ ,]*))?(?=[ ,]|$)");

  private static final List<DateTimeFormatter> DATES =
      Stream.of(
              "uuuu M d",
              "uuuuMMdd",
              "d M uuuu",
              "M d uuuu",
              "d MMM uuuu",
              "d MMMM uuuu",
              "MMM d uuuu",
              "MMMM d uuuu")
          .map(WrittenTime::dateFormat)
          .toList();

  private WrittenTime() {}

  private static DateTimeFormatter dateFormat(String pattern) {
    return new DateTimeFormatterBuilder()
        .parseCaseInsensitive()
        .appendPattern("[EEEE ][EEE ]" + pattern)
        .toFormatter(Locale.US)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  /**
   * Returns nanoseconds since the Unix epoch.
   *
   * @throws DateTimeException with the cause and the remedy, in words that follow the quoted text
   */
  static long parse(String written) {
    String text =
        written
            .replaceAll("[\\p{Z}\\s]+", " ")
            .replace('\u2212', '-')
            .strip()
            .replaceFirst("^\"(.*)\",?$", "$1");
    Matcher number = NUMBER.matcher(text);
    try {
      return number.matches()
          ? unixNs(number)
          : ChronoUnit.NANOS.between(Instant.EPOCH, instant(withPlainZone(text)));
    } catch (ArithmeticException e) {
      throw new DateTimeException("is out of range. Give a time between 1678 and 2261", e);
    }
  }

  /** Also drops the digits beyond nanoseconds, which FIX allows. */
  private static String withPlainZone(String text) {
    Matcher fix = FIX.matcher(text);
    String zoned =
        fix.matches()
            ? fix.replaceFirst(
                "${date} ${time} " + (fix.group("zone").isEmpty() ? "UTC" : "${zone}"))
            : ZONE_AFTER_OFFSET.matcher(text).replaceFirst("${offset}");
    return zoned.replaceFirst("(:\\d\\d[.,]\\d{9})\\d+", "$1");
  }

  /** From 2001 to 2286, the number of digits identifies the unit. */
  private static long unixNs(Matcher number) {
    String whole = number.group("whole");
    BigDecimal value = new BigDecimal(number.group("number"));
    if (number.group("at") != null) {
      return value.movePointRight(9).longValueExact();
    }
    if (whole.length() == 1 || whole.length() >= 19) {
      return value.toBigInteger().longValueExact();
    }
    if (!List.of(10, 13, 16).contains(whole.length())
        || DATE_LIKE_NUMBER.matcher(whole).matches()) {
      throw new DateTimeException(
          "is a date without a time, a number with no clear unit, or counts from midnight, as in ITCH. "
              + EXAMPLE
              + ", or as @SECONDS since 1970");
    }
    return value.movePointRight(19 - whole.length()).toBigInteger().longValueExact();
  }

  private static Instant instant(String text) {
    if (RELATIVE.matcher(text).find()) {
      throw new DateTimeException(
          "is not a time that stays the same for the next command. Convert it with 'date -Ins -d"
              + " TEXT'");
    }
    if (TIME_OF_DAY.matcher(text).matches()) {
      throw new DateTimeException("is missing the date. " + EXAMPLE);
    }
    Matcher clock = CLOCK.matcher(COMPACT.matcher(text).replaceFirst("$1T$2:$3:$4"));
    if (!clock.find()) {
      throw new DateTimeException(
          "is missing the time of day and the time zone. For midnight in UTC, write '"
              + date(text)
              + " 00:00 UTC'");
    }
    String time = timeOfDay(clock);
    String zone = clock.group("zone");
    LocalDateTime local = atTime(date(clock.replaceFirst(" ${year} ")), time);
    if (zone == null) {
      throw new DateTimeException(
          "is missing the time zone. Add UTC, an offset such as +01:00, or a region such as"
              + " Europe/Berlin");
    }
    return local.toInstant(WrittenZone.offset(zone, local));
  }

  private static String timeOfDay(Matcher clock) {
    int hour = Integer.parseInt(clock.group("hour"));
    String half = clock.group("half");
    if (half != null) {
      if (hour < 1 || hour > 12) {
        throw new DateTimeException("is not a time: with AM or PM, give an hour from 1 to 12");
      }
      hour = hour % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0);
    }
    return String.format(
        Locale.ROOT,
        "%02d:%s:%s",
        hour,
        Objects.requireNonNullElse(clock.group("minute"), "00"),
        Objects.requireNonNullElse(clock.group("second"), "00").replace(',', '.'));
  }

  private static LocalDateTime atTime(LocalDate date, String time) {
    try {
      // Unlike LocalTime, Instant accepts 24:00 and leap seconds.
      return LocalDateTime.ofInstant(Instant.parse(date + "T" + time + "Z"), ZoneOffset.UTC);
    } catch (DateTimeException e) {
      throw new DateTimeException("is not a time: a day has no " + time + ". " + EXAMPLE, e);
    }
  }

  private static LocalDate date(String text) {
    String words =
        text.replaceAll("(?i)(?<=\\d)(st|nd|rd|th)\\b|\\b(at|on)\\b", "")
            .replaceAll("([ ,./]|\\b-)+", " ")
            .strip();
    List<LocalDate> dates = DATES.stream().flatMap(each -> read(words, each)).distinct().toList();
    if (dates.isEmpty()) {
      throw new DateTimeException(
          "is not a time with a valid day, month and four-digit year. " + EXAMPLE);
    }
    if (dates.size() > 1) {
      throw new DateTimeException(
          "has an ambiguous day order. Write the date as " + dates.get(0) + " or " + dates.get(1));
    }
    return dates.get(0);
  }

  private static Stream<LocalDate> read(String words, DateTimeFormatter format) {
    try {
      return Stream.of(LocalDate.parse(words, format));
    } catch (DateTimeParseException e) {
      return Stream.empty();
    }
  }
}
