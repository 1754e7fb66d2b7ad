package io.hotpair.engine.client;

/**
 * A subscriber's position, which identifies the last output that the subscriber has processed.
 * Store both numbers.
 *
 * @param number the output's {@link Output#number}, or 0 before the first output.
 * @param epoch the output's {@link Output#epoch}, which is used to detect a changed history. A
 *     value of 0 skips that check.
 */
public record StreamPosition(long number, long epoch) {
  /** The position before a stream's first output. */
  public static final StreamPosition START = new StreamPosition(0, 0);

  /**
   * Validates the arguments.
   *
   * @throws IllegalArgumentException if the number or the epoch is negative.
   */
  public StreamPosition {
    if (number < 0 || epoch < 0) {
      throw new IllegalArgumentException(
          "A position's number and epoch must be 0 or more, but are " + number + " and " + epoch);
    }
  }
}
