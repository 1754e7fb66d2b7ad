package io.hotpair.engine.operator.inspect;

/**
 * The result of comparing two journals or two replays.
 *
 * @param isPrefix whether one history is a prefix of the other. This is also true if they are
 *     equal.
 * @param last the sequence number up to which both histories match
 */
public record Comparison(boolean isEqual, boolean isPrefix, long last, String text) {
  static Comparison equal(long last, String text) {
    return new Comparison(true, true, last, text);
  }

  static Comparison prefix(long last, String text) {
    return new Comparison(false, true, last, text);
  }

  static Comparison different(long last, String text) {
    return new Comparison(false, false, last, text);
  }
}
