package io.hotpair.benchmarks.result;

/** Fits text to a terminal. */
public final class Terminal {
  public static final int WIDTH = 120;

  private static final String INDENT = "    ";

  private Terminal() {}

  /** Wraps a line, after a comma if possible, and indents the continuation lines. */
  public static String wrap(String line) {
    StringBuilder wrapped = new StringBuilder();
    String rest = line;
    while (rest.length() > WIDTH) {
      int end = rest.lastIndexOf(", ", WIDTH - 1) + 1;
      if (end < WIDTH / 2) {
        end = rest.lastIndexOf(' ', WIDTH);
      }
      if (end <= INDENT.length()) {
        end = WIDTH;
      }
      wrapped.append(rest, 0, end).append('\n');
      rest = INDENT + rest.substring(end).stripLeading();
    }
    return wrapped.append(rest).toString();
  }
}
