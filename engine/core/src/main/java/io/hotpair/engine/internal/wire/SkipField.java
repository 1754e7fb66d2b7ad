package io.hotpair.engine.internal.wire;

/**
 * Encodes a skipped call in AlignReply's field {@code skipSequence}. A record's first call is just
 * its sequence number. Other calls have the sign bit set.
 */
final class SkipField {
  private static final int SEQUENCE_BITS = 48;

  private SkipField() {}

  static long encode(long sequence, int call) {
    return call == 0 ? sequence : Long.MIN_VALUE | ((long) call << SEQUENCE_BITS) | sequence;
  }

  static long sequence(long field) {
    return field >= 0 ? field : field & ((1L << SEQUENCE_BITS) - 1);
  }

  static int call(long field) {
    return field >= 0 ? 0 : (int) ((field & Long.MAX_VALUE) >>> SEQUENCE_BITS);
  }
}
