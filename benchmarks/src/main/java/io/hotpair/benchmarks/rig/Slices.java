package io.hotpair.benchmarks.rig;

/**
 * The slices in which one system is measured during one run.
 *
 * @param unmeasured the slices before the first, in which the code that follows a pause is compiled
 * @param leadSeconds the unmeasured load before each slice, which refills the processor's caches
 */
public record Slices(int unmeasured, int count, double leadSeconds, double seconds) {
  private static final int MIN_LONG_SLICES = 10;
  private static final double MAX_LONG_SECONDS = 2;
  private static final double LONG_LEAD_SECONDS = 0.25;

  private static final int MIN_SHORT_SLICES = 70;
  private static final int UNMEASURED_SHORT_SLICES = 20;
  private static final int MIN_SHORT_MS = 60;
  private static final int MAX_SHORT_MS = 200;
  private static final double SHORT_LEAD_SECONDS = 0.03;

  /** Divides the measured time into at least ten slices of at most 2 s. */
  static Slices ofLong(LoadOptions options) {
    int count = Math.max(MIN_LONG_SLICES, (int) Math.ceil(options.seconds() / MAX_LONG_SECONDS));
    double leadSeconds = Math.min(LONG_LEAD_SECONDS, options.warmUpSeconds());
    return new Slices(0, count, leadSeconds, options.seconds() / count);
  }

  /**
   * Divides the measured time into slices of the given length, and adds slices up to seventy.
   *
   * @throws IllegalArgumentException if the length is out of range
   */
  public static Slices ofShort(LoadOptions options, int millis) {
    if (millis < MIN_SHORT_MS || millis > MAX_SHORT_MS) {
      throw new IllegalArgumentException(
          "--slice-ms must be from " + MIN_SHORT_MS + " to " + MAX_SHORT_MS);
    }
    double seconds = millis / 1000.0;
    int count = Math.max(MIN_SHORT_SLICES, (int) Math.round(options.seconds() / seconds));
    return new Slices(UNMEASURED_SHORT_SLICES, count, SHORT_LEAD_SECONDS, seconds);
  }

  /** Returns whether these are the slices of {@link #ofShort}. */
  boolean isShort() {
    return unmeasured > 0;
  }
}
