package io.hotpair.engine.command;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as 500ms, 30s, 15m, 12h or 7d. */
public final class DurationConverter implements ITypeConverter<Duration> {
  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,9}) ?(\\p{Alpha}+)");

  /** The spellings of each unit. A capital M is refused, because systemd reads it as months. */
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "(?i)ms|milliseconds?", ChronoUnit.MILLIS,
          "(?i)s|secs?|seconds?", ChronoUnit.SECONDS,
          "m|(?i:mins?|minutes?)", ChronoUnit.MINUTES,
          "(?i)h|hours?", ChronoUnit.HOURS,
          "(?i)d|days?", ChronoUnit.DAYS,
          "(?i)w|weeks?", ChronoUnit.WEEKS);

  @Override
  public Duration convert(String value) {
    Matcher parts = FORMAT.matcher(value.strip());
    for (Map.Entry<String, ChronoUnit> unit : UNITS.entrySet()) {
      if (parts.matches() && parts.group(2).matches(unit.getKey())) {
        return unit.getValue().getDuration().multipliedBy(Long.parseLong(parts.group(1)));
      }
    }
    throw new TypeConversionException(
        "'" + value + "' is not a duration. Write it like 500ms, 30s, 15m, 12h or 7d");
  }
}
