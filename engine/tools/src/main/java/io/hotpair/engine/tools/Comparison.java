package io.hotpair.engine.tools;

/**
 * What a comparison found: both are the same up to the last sequence, which is the end of both if
 * they are equal, and of one if that is a prefix.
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
