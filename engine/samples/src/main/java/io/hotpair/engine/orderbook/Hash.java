package io.hotpair.engine.orderbook;

/**
 * Hash functions for the state digest. The digest of a set is the sum of its elements' hashes. It
 * can therefore be updated incrementally, and does not depend on the order of the updates.
 */
public final class Hash {
  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  private Hash() {}

  /**
   * Mixes a value into a hash, and returns the new hash. The result depends on the order of the
   * calls.
   */
  public static long combine(long hash, long value) {
    return mix((hash + GOLDEN) ^ mix(value + GOLDEN));
  }

  /** Returns the hash of an order, given its {@link #identity} hash and its remaining quantity. */
  static long order(long identity, long remaining) {
    return mix(identity + remaining * GOLDEN);
  }

  /**
   * Returns a hash of the fields that stay constant during an order's lifetime.
   *
   * @param symbolAndSide the packed symbol id and side; see {@link Orders#symbolAndSide}
   * @param arrival the arrival number, which determines time priority
   */
  static long identity(long orderId, int symbolAndSide, long price, long arrival) {
    return combine(combine(combine(mix(orderId), symbolAndSide), price), arrival);
  }

  /**
   * Extends an order's {@link #identity} hash with its owner and the session that entered the
   * order.
   */
  static long owned(long identity, long owner, long sessionId) {
    return combine(combine(identity, owner), sessionId);
  }

  /**
   * Applies the SplitMix64 finalizer, a bijection (Steele, Lea, Flood 2014; variant 13 by
   * Stafford).
   */
  private static long mix(long value) {
    long z = value;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
