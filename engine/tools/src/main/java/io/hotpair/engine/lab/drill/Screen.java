package io.hotpair.engine.lab.drill;

import java.io.PrintWriter;
import java.util.Locale;

/**
 * Prints a drill's output. Event lines show the time since the load started. On a terminal, the
 * status line is redrawn in place. Without a terminal, the status line is printed once a second.
 * Thread-safe.
 */
public final class Screen {
  private static final long PLAIN_INTERVAL_NS = 1_000_000_000;
  private static final String CLEAR_LINE = "\r\033[K";
  private static final double NS_PER_S = 1e9;

  private final PrintWriter out;
  private final boolean isTerminal;
  private String status = "";
  private long nextPlainNs = System.nanoTime();
  private long zeroNs = nextPlainNs;

  public Screen(PrintWriter out, boolean isTerminal) {
    this.out = out;
    this.isTerminal = isTerminal;
  }

  /** Sets the time that is printed as zero. Event times are shown relative to it. */
  synchronized void zero(long atNs) {
    zeroNs = atNs;
  }

  /** Prints an event that occurred at the given time. */
  synchronized void event(long atNs, String what, String text) {
    double atS = (atNs - zeroNs) / NS_PER_S;
    line(String.format(Locale.ROOT, "  %9.4f s  %-12s %s", atS, what, text));
  }

  /** Prints an event with the current time. */
  void note(String what, String text) {
    event(System.nanoTime(), what, text);
  }

  /** Prints a line above the status line. */
  public synchronized void line(String text) {
    if (isTerminal) {
      out.print(CLEAR_LINE + text + "\n" + status);
    } else {
      out.println(text);
    }
    out.flush();
  }

  /** Updates the status line. Empty arguments clear the line. */
  synchronized void status(String bar, String text) {
    if (isTerminal) {
      status = bar.isEmpty() && text.isEmpty() ? "" : bar + " " + text;
      out.print(CLEAR_LINE + status);
      out.flush();
    } else if (!text.isEmpty() && System.nanoTime() - nextPlainNs >= 0) {
      nextPlainNs = System.nanoTime() + PLAIN_INTERVAL_NS;
      out.println(text);
      out.flush();
    }
  }
}
