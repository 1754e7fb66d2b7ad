package io.hotpair.engine.tools;

/**
 * The result of comparing two journals or two replays.
 *
 * @param isPrefix whether the two sides are equal, or one side is a prefix of the other
 * @param last the sequence number up to which both sides match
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
