package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.SettingsException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The inclusive range in which drills, benchmarks and tests search for free ports. */
public record PortRange(int first, int last) {
  /**
   * The environment variable that sets the range. Programs that start clusters at the same time
   * need separate ranges, because a search does not reserve the ports.
   */
  static final String VARIABLE = "HOTPAIR_PORTS";

  /** The default range, which is below the ephemeral ports of Linux. */
  private static final PortRange DEFAULT = new PortRange(20_000, 31_999);

  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,5}) *- *([0-9]{1,5})");

  /** Returns the range that the environment variable names, or the default. */
  public static PortRange ofEnvironment() {
    return parse(System.getenv().getOrDefault(VARIABLE, ""));
  }

  static PortRange parse(String text) {
    if (text.isBlank()) {
      return DEFAULT;
    }
    Matcher ends = FORMAT.matcher(text.strip());
    if (ends.matches()) {
      int first = Integer.parseInt(ends.group(1));
      int last = Integer.parseInt(ends.group(2));
      if (first >= 1024 && first <= last && last <= 65_535) {
        return new PortRange(first, last);
      }
    }
    throw new SettingsException(
        VARIABLE
            + "='"
            + text
            + "' is not a range of ports from 1024 to 65535. Write it as "
            + DEFAULT
            + ", or unset it.");
  }

  int size() {
    return last - first + 1;
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
