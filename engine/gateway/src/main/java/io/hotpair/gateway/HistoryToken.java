package io.hotpair.gateway;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/**
 * Converts between 64 bits and the ten characters of a login's session field. Clients store tokens,
 * so the encoding must not change.
 */
final class HistoryToken {
  static final int LENGTH = 10;

  /** The digits are the characters from '!' to 'u', so a token has no spaces. */
  private static final int BASE = 85;

  private static final char ZERO = '!';

  /**
   * A session's token identifies the history in its low half, and the process in its high half. A
   * new history starts with a session id, whose low half is always random.
   */
  private static final long HISTORY_MASK = 0xFFFF_FFFFL;

  /** A lost history can have later epochs. This margin covers over 100 takeovers by a watchdog. */
  private static final long EPOCH_MARGIN = 1L << 50;

  private HistoryToken() {}

  /** Returns a session's token for another process, given 64 random bits. */
  static long ofSuccessor(long token, long random) {
    long change = random & ~HISTORY_MASK;
    return token ^ (change == 0 ? ~HISTORY_MASK : change);
  }

  static boolean haveSameHistory(long token, long other) {
    return ((token ^ other) & HISTORY_MASK) == 0;
  }

  static void put(long token, byte[] to, int offset) {
    long rest = token;
    for (int i = LENGTH - 1; i >= 0; i--) {
      long quotient = Long.divideUnsigned(rest, BASE);
      to[offset + i] = (byte) (ZERO + (rest - quotient * BASE));
      rest = quotient;
    }
  }

  static String text(long token) {
    byte[] bytes = new byte[LENGTH];
    put(token, bytes, 0);
    return new String(bytes, StandardCharsets.US_ASCII);
  }

  /** Returns nothing if the text is not a token. */
  static OptionalLong parse(String text) {
    long token = text.chars().asLongStream().reduce(0, (sum, digit) -> sum * BASE + digit - ZERO);
    return text(token).equals(text) ? OptionalLong.of(token) : OptionalLong.empty();
  }

  /**
   * Returns the token of an output. It is the output's epoch, masked with the rest of the position.
   * With another number or in an unrelated cluster, the token yields an epoch that the stream does
   * not have. The nodes then refuse the subscriber (O6).
   */
  static long ofOutput(int lineage, long number, long epoch) {
    return epoch ^ mask(lineage, number);
  }

  static long epochOf(long token, int lineage, long number) {
    return (token ^ mask(lineage, number)) & Long.MAX_VALUE;
  }

  /**
   * Returns whether a token cannot be that of the output with this number, in any history of the
   * cluster. Such a token yields a random epoch, so about one in 8,000 goes unnoticed here.
   *
   * @param currentEpoch a recent epoch of the cluster, or 0 if it is unknown.
   */
  static boolean isOfAnotherOutput(long token, int lineage, long number, long currentEpoch) {
    return currentEpoch > 0 && epochOf(token, lineage, number) - currentEpoch > EPOCH_MARGIN;
  }

  private static long mask(int lineage, long number) {
    return mix(mix(lineage) + number);
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long bits = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }
}
