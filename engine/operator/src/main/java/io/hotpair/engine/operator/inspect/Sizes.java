package io.hotpair.engine.operator.inspect;

import java.util.Locale;

/** Formats byte counts for display. */
public final class Sizes {
  private static final String UNITS = "KMGTP";
  private static final int STEP = 1024;

  private Sizes() {}

  /** Formats a byte count, such as "1.5 MiB". Returns "unknown" for {@link DiskUsage#UNKNOWN}. */
  public static String text(long bytes) {
    if (bytes == DiskUsage.UNKNOWN) {
      return "unknown";
    }
    if (bytes < STEP) {
      return bytes + " B";
    }
    double value = bytes;
    int unit = -1;
    while (value >= STEP) {
      value /= STEP;
      unit++;
    }
    return String.format(Locale.ROOT, "%.1f %ciB", value, UNITS.charAt(unit));
  }
}
