package io.hotpair.engine.operator.inspect;

import java.io.PrintWriter;
import java.util.Locale;

/** Prints lines through a buffer, to avoid flushing each line. Not thread-safe. */
final class Lines implements AutoCloseable {
  private static final int FLUSH_CHARS = 1 << 16;

  private final PrintWriter out;
  private final StringBuilder pending = new StringBuilder();

  /** Thrown when the output has been closed, for example by {@code | head}. */
  static final class ClosedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  Lines(PrintWriter out) {
    this.out = out;
  }

  void print(Object line) {
    pending.append(line).append('\n');
    if (pending.length() >= FLUSH_CHARS) {
      flush();
    }
  }

  /** Prints a formatted line, with trailing whitespace removed. */
  void format(String format, Object... values) {
    print(String.format(Locale.ROOT, format, values).stripTrailing());
  }

  void flush() {
    out.append(pending);
    pending.setLength(0);
    if (out.checkError()) {
      throw new ClosedException();
    }
  }

  @Override
  public void close() {
    out.append(pending).flush();
  }
}
