package io.hotpair.engine.kernel.model;

/**
 * Converts view versions and epochs to and from a short form for people to read and type. After a
 * watchdog takeover or a cold start, these numbers have 12 to 14 digits, most of which never change
 * (see {@link Ballot}).
 *
 * <pre>
 * 57              57          counted from the start of the cluster
 * 15333890000003  wv65.3      the ballot in base 36, and the count within that ballot
 * 220456789012    t2t9ya32s   an epoch that a cold start took from the clock, in base 36
 * </pre>
 *
 * <p>No digits are dropped, so two numbers never share a short form.
 */
public final class ViewNumbers {
  private static final int RADIX = 36;
  private static final long MAX_SHORT_COUNT = 99_999;

  private ViewNumbers() {}

  /** Returns the short form of a view version or an epoch. */
  public static String format(long number) {
    if (number < Ballot.COUNTS) {
      return Long.toString(number);
    }
    long count = number % Ballot.COUNTS;
    return count <= MAX_SHORT_COUNT
        ? Long.toString(number / Ballot.COUNTS, RADIX) + '.' + count
        : 't' + Long.toString(number, RADIX);
  }

  /**
   * Reads a short form, or the plain decimal number that JSON output shows.
   *
   * @throws IllegalArgumentException if the text is neither.
   */
  public static long parse(String text) {
    try {
      if (text.matches("[0-9]+")) {
        return Long.parseLong(text);
      }
      if (text.matches("t[0-9a-z]+")) {
        return Long.parseLong(text.substring(1), RADIX);
      }
      if (text.matches("[0-9a-z]+\\.[0-9]{1,7}")) {
        int dot = text.indexOf('.');
        long base = Math.multiplyExact(Long.parseLong(text, 0, dot, RADIX), Ballot.COUNTS);
        return Math.addExact(base, Long.parseLong(text.substring(dot + 1)));
      }
    } catch (NumberFormatException | ArithmeticException e) {
      throw new IllegalArgumentException("'" + text + "' is too large for a view version", e);
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not a view version. Copy it from 'hotpair status', as in 57 or wv65.3");
  }
}
