package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.report.Json;
import java.util.Locale;

/** The result of one check. The text of a warning or a failure ends with the remedy. */
record Finding(Level level, String check, String text) {
  enum Level {
    OK,
    SKIP,
    WARN,
    FAIL
  }

  static Finding ok(String check, String text) {
    return new Finding(Level.OK, check, text);
  }

  static Finding skip(String check, String text) {
    return new Finding(Level.SKIP, check, text);
  }

  static Finding warn(String check, String text) {
    return new Finding(Level.WARN, check, text);
  }

  static Finding fail(String check, String text) {
    return new Finding(Level.FAIL, check, text);
  }

  static String millis(long ns) {
    return String.format(Locale.ROOT, "%,.2f ms", ns / 1e6);
  }

  boolean isFailure() {
    return level == Level.FAIL;
  }

  Json json() {
    return new Json().put("level", level.name()).put("check", check).put("text", text);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%-4s  %-14s  %s", level, check, text);
  }
}
