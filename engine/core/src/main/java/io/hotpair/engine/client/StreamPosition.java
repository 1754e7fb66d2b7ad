package io.hotpair.engine.client;

import org.jspecify.annotations.NullMarked;

/**
 * A subscriber's position: the last output that it has processed. Store both numbers.
 *
 * @param number that output's {@link Output#number}, or 0 before the first output.
 * @param epoch that output's {@link Output#epoch}, which reveals a changed history. 0 skips that
 *     check.
 */
@NullMarked
public record StreamPosition(long number, long epoch) {
  /** The position before a stream's first output. */
  public static final StreamPosition START = new StreamPosition(0, 0);

  /**
   * Checks the numbers.
   *
   * @throws IllegalArgumentException if one is negative.
   */
  public StreamPosition {
    if (number < 0 || epoch < 0) {
      throw new IllegalArgumentException(
          "A position's number and epoch must be 0 or more, but are " + number + " and " + epoch);
    }
  }
}
