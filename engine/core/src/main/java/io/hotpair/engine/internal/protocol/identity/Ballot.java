package io.hotpair.engine.internal.protocol.identity;

/**
 * Computes ballots. A ballot identifies one watchdog's attempt to become active (W1). It serves as
 * the register's id, and determines the base from which that register numbers its view versions,
 * epochs and incarnations. A new ballot is higher than every ballot seen so far. It also has a
 * random part, so two watchdogs that are unaware of each other choose different ballots. A cluster
 * whose register was never replaced counts from 0.
 *
 * <p>The numbers are laid out in decimal so that people can read them. For example, 3 027145
 * 0000012 is the twelfth number of round 3. Up to round 900, every JSON parser preserves all
 * digits.
 */
public final class Ballot {
  /** The size of the range of numbers that one ballot may issue. */
  static final long COUNTS = 10_000_000;

  private static final long DRAWS = 1_000_000;
  private static final long ROUND = DRAWS * COUNTS;

  /**
   * The offset of the round in a register id's upper half. Earlier releases stored the seconds
   * since 1970 there, or 0.
   */
  private static final long FIRST = 2_000_000_000L;

  private static final int DRAW_BITS = 31;

  private Ballot() {}

  /**
   * Returns a new register id that supersedes everything seen so far.
   *
   * @param registerId the highest register id seen
   * @param highest the highest view version, epoch or incarnation seen
   * @param draw a non-negative random number
   */
  public static long above(long registerId, long highest, int draw) {
    long round = Math.max(round(registerId), highest / ROUND) + 1;
    return FIRST + round << Integer.SIZE | draw;
  }

  /**
   * Returns the base from which a register counts, or 0 if the register never replaced another
   * register.
   */
  public static long base(long registerId) {
    long draw = (registerId & Integer.MAX_VALUE) * DRAWS >>> DRAW_BITS;
    long round = round(registerId);
    return round == 0 ? 0 : round * ROUND + draw * COUNTS;
  }

  /** Returns the base of the register that issued the given number. */
  public static long baseOf(long number) {
    return number - number % COUNTS;
  }

  private static long round(long registerId) {
    return Math.max(0, (registerId >>> Integer.SIZE) - FIRST);
  }
}
