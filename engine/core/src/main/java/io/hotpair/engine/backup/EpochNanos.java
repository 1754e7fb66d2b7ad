package io.hotpair.engine.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Converts between instants and the timestamps of records: nanoseconds since 1970. */
final class EpochNanos {
  private EpochNanos() {}

  /**
   * Converts an instant to nanoseconds since 1970. The result is clamped to the range of a long.
   */
  static long of(Instant instant) {
    return TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, instant));
  }

  static Instant toInstant(long ns) {
    return Instant.EPOCH.plusNanos(ns);
  }
}
