package io.hotpair.engine.operator.plan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats durations, frequencies and probabilities so that they are easy to compare. */
final class Words {
  private static final long MINUTE_S = 60;
  private static final long HOUR_S = 3_600;
  private static final long DAY_S = 86_400;
  private static final int TEN = 10;
  private static final long PERCENT = 100;
  private static final double ROUNDING = 1e-9;
  private static final int DOUBLE_DIGITS = 15;

  private Words() {}

  /** Formats a duration, such as "17 ms", "2.4 s", "1 min 35 s" or "3 days 4 h". */
  static String duration(double seconds) {
    if (seconds < 1e-6) {
      return "below 1 µs";
    }
    if (seconds < 1) {
      return seconds < 1e-3 ? number(seconds * 1e6) + " µs" : number(seconds * 1e3) + " ms";
    }
    if (seconds < MINUTE_S - 0.5) {
      return number(seconds) + " s";
    }
    long whole = rounded(seconds);
    if (whole < HOUR_S) {
      return whole / MINUTE_S + " min" + rest(whole % MINUTE_S, "s");
    }
    if (whole < DAY_S) {
      return whole / HOUR_S + " h" + rest(whole % HOUR_S / MINUTE_S, "min");
    }
    long days = whole / DAY_S;
    String text = String.format(Locale.ROOT, "%,d day%s", days, days == 1 ? "" : "s");
    return text + rest(whole % DAY_S / HOUR_S, "h");
  }

  /**
   * Rounds a long duration to whole days, hours or minutes. A duration is rounded to one of these
   * units if it is at least ten of that unit, because the next smaller unit is then insignificant.
   */
  private static long rounded(double seconds) {
    for (long unit : new long[] {DAY_S, HOUR_S, MINUTE_S}) {
      if (seconds >= TEN * unit) {
        return Math.round(seconds / unit) * unit;
      }
    }
    return Math.round(seconds);
  }

  private static String rest(long value, String unit) {
    return value == 0 ? "" : " " + value + " " + unit;
  }

  /** Formats a frequency, such as "7.2 times a year" or "once in 340 years". */
  static String frequency(double timesAYear) {
    if (timesAYear < 1e-6) {
      return "almost never";
    }
    String number = number(Math.max(timesAYear, 1 / timesAYear));
    if (number.equals("1")) {
      return "once a year";
    }
    return timesAYear > 1 ? number + " times a year" : "once in " + number + " years";
  }

  /**
   * Formats an availability with all its nines and one more digit, such as "99.9997 %". Never
   * rounds up.
   */
  static String availability(double unavailability) {
    int digits = Math.max(0, nines(unavailability) - 1);
    BigDecimal away =
        BigDecimal.valueOf(unavailability * PERCENT * (1 - ROUNDING))
            .setScale(digits, RoundingMode.CEILING);
    return BigDecimal.valueOf(PERCENT).subtract(away).stripTrailingZeros().toPlainString() + " %";
  }

  /** Returns the number of nines, such as 5 for 99.999%. */
  static int nines(double unavailability) {
    return (int) Math.floor(-Math.log10(unavailability) + ROUNDING);
  }

  /**
   * Formats a number with at least four significant digits, and more if it is close to 1. Examples
   * are 0.9606, 0.99999998 and 100.
   */
  static String decimal(double value) {
    double away = Math.abs(1 - value);
    int nines = away > 0 && away < 1e-2 ? (int) Math.floor(-Math.log10(away)) : 0;
    MathContext digits = new MathContext(Math.min(DOUBLE_DIGITS, Math.max(4, nines + 2)));
    return new BigDecimal(value).round(digits).stripTrailingZeros().toPlainString();
  }

  /** Formats a count with its noun, such as "1 replica" or "2 replicas". */
  static String counted(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  /**
   * Formats a number. A number below 10 gets one decimal place, unless it is close to an integer.
   * Any other number is rounded to an integer.
   */
  private static String number(double value) {
    boolean isShort = value < TEN && Math.abs(value - Math.rint(value)) >= 0.05;
    return String.format(Locale.ROOT, isShort ? "%.1f" : "%,.0f", value);
  }
}
