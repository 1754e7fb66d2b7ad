package io.hotpair.engine.internal.protocol.identity;

/**
 * The number of an attempt to decide (W1): a register's id, and where the versions, epochs and
 * incarnations begin that it gives out. It is above all that was heard of, and has a part that is
 * drawn, so that no two are alike though neither has heard of the other. A pair whose register was
 * never replaced counts from 0.
 *
 * <p>What is counted is decimal, so that people can tell it apart: 3 027145 0000012 is the twelfth
 * of the third round. Up to the 900th round every reader of JSON keeps all digits.
 */
public final class Ballot {
  /** What one ballot may give out. */
  static final long COUNTS = 10_000_000;

  private static final long DRAWS = 1_000_000;
  private static final long ROUND = DRAWS * COUNTS;

  /** Registers of earlier releases have the seconds since 1970 in this place, or nothing. */
  private static final long FIRST = 2_000_000_000L;

  private static final int DRAW_BITS = 31;

  private Ballot() {}

  /**
   * The id of a register that is to be followed from now on: above the greatest id, and the highest
   * version, epoch or incarnation, that was heard of. The draw is random, and not negative.
   */
  public static long above(long registerId, long highest, int draw) {
    long round = Math.max(round(registerId), highest / ROUND) + 1;
    return FIRST + round << Integer.SIZE | draw;
  }

  /** What a register counts from; 0 if it never took another one's place. */
  public static long base(long registerId) {
    long draw = (registerId & Integer.MAX_VALUE) * DRAWS >>> DRAW_BITS;
    long round = round(registerId);
    return round == 0 ? 0 : round * ROUND + draw * COUNTS;
  }

  /** What the register counted from that gave a number out. */
  public static long baseOf(long number) {
    return number - number % COUNTS;
  }

  private static long round(long registerId) {
    return Math.max(0, (registerId >>> Integer.SIZE) - FIRST);
  }
}
