package io.hotpair.engine.operator.inspect;

import java.time.DateTimeException;
import java.time.Instant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Formats timestamps, and converts the value of every option that takes a time. */
public final class Timestamps implements ITypeConverter<Long> {
  /** The sentence with which an option's help describes a time. */
  public static final String HELP =
      " Give a time with a zone, such as '2026-01-31 13:00 +01:00', or a Unix time.";

  /** Formats nanoseconds since the Unix epoch as an ISO 8601 instant. */
  public static String text(long ns) {
    return Instant.EPOCH.plusNanos(ns).toString();
  }

  @Override
  public Long convert(String value) {
    try {
      return WrittenTime.parse(value);
    } catch (DateTimeException e) {
      throw new TypeConversionException("'" + value + "' " + e.getMessage());
    }
  }
}
