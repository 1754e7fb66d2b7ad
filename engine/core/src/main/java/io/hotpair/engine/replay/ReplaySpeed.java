package io.hotpair.engine.replay;

/**
 * The speed of a replay.
 *
 * @param factor the number of recorded seconds to replay per second, or 0 to replay as fast as
 *     possible.
 */
public record ReplaySpeed(double factor) {
  /** Replays as fast as possible. */
  public static final ReplaySpeed FULL = new ReplaySpeed(0);

  /** Replays at the speed at which the records were written. */
  public static final ReplaySpeed RECORDED = new ReplaySpeed(1);

  private static final double MAX_FACTOR = 1e9;

  /** Validates the factor. */
  public ReplaySpeed {
    if (!(factor >= 0 && factor <= MAX_FACTOR)) {
      throw new IllegalArgumentException(
          "a replay's speed is x0.001 to x1000000000, full or recorded, not x" + factor);
    }
  }

  /**
   * Parses {@code full}, {@code recorded}, or a factor such as {@code x2} or {@code x0.5}.
   *
   * @throws IllegalArgumentException if the text has none of these forms.
   */
  public static ReplaySpeed parse(String text) {
    switch (text) {
      case "full":
        return FULL;
      case "recorded":
        return RECORDED;
      default:
        double factor = text.startsWith("x") ? number(text.substring(1)) : Double.NaN;
        if (!(factor > 0 && factor <= MAX_FACTOR)) {
          throw new IllegalArgumentException(
              "'" + text + "' is not a speed. Give full, recorded, or a factor such as x2 or x0.5");
        }
        return new ReplaySpeed(factor);
    }
  }

  private static double number(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }
}
