package io.hotpair.engine.kernel.model;

import java.util.HexFormat;

/**
 * Replaces a string with a short form that contains only its hash. This lets the storage identities
 * of all nodes fit in one datagram. It works because those strings are only compared for equality,
 * and {@link #isSame} treats a string and its short form as equal.
 */
public final class Digest {
  private static final char MARK = '#';
  private static final int LENGTH = 1 + 2 * Long.BYTES;
  private static final long FNV_OFFSET = 0xCBF29CE484222325L;
  private static final long FNV_PRIME = 0x100000001B3L;

  private Digest() {}

  /**
   * Returns the hash of a string. A string and its short form have the same hash, and only the
   * empty string hashes to 0.
   */
  public static long of(String text) {
    if (text.isEmpty()) {
      return 0;
    }
    if (isShort(text)) {
      return HexFormat.fromHexDigitsToLong(text, 1, LENGTH);
    }
    long digest = FNV_OFFSET; // FNV-1a, over UTF-16 units
    for (int i = 0; i < text.length(); i++) {
      digest = (digest ^ text.charAt(i)) * FNV_PRIME;
    }
    return digest | 1;
  }

  /** Returns the short form for a hash, or an empty string for 0. */
  public static String text(long digest) {
    return digest == 0 ? "" : MARK + HexFormat.of().toHexDigits(digest);
  }

  static boolean isSame(String one, String other) {
    return one.equals(other) || (isShort(one) != isShort(other) && of(one) == of(other));
  }

  private static boolean isShort(String text) {
    return text.length() == LENGTH && text.charAt(0) == MARK;
  }
}
