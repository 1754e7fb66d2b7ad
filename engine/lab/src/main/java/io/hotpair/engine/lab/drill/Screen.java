package io.hotpair.engine.lab.drill;

import java.io.PrintWriter;
import java.util.Locale;

/**
 * Prints a drill's output. Steps and events show the time since the drill began. On a terminal, the
 * status line is redrawn in place. Otherwise a verbose screen prints it once a second. Thread-safe.
 */
public final class Screen {
  private static final long PLAIN_INTERVAL_NS = 1_000_000_000;
  private static final String CLEAR_LINE = "\r\033[K";
  private static final double NS_PER_S = 1e9;

  private final PrintWriter out;
  private final boolean isTerminal;
  private final boolean isVerbose;
  private final long zeroNs = System.nanoTime();
  private String status = "";
  private long nextPlainNs = zeroNs;

  /** Creates a verbose screen. */
  public Screen(PrintWriter out, boolean isTerminal) {
    this(out, isTerminal, true);
  }

  public Screen(PrintWriter out, boolean isTerminal, boolean isVerbose) {
    this.out = out;
    this.isTerminal = isTerminal;
    this.isVerbose = isVerbose;
  }

  /** Prints a step of the drill that occurred at the given time. */
  void step(long atNs, String what, String text) {
    String format = isVerbose ? "  %9.4f s  %-12s %s" : "%6.1f s  %-10s %s";
    line(String.format(Locale.ROOT, format, (atNs - zeroNs) / NS_PER_S, what, text));
  }

  /** Prints a step with the current time. */
  void note(String what, String text) {
    step(System.nanoTime(), what, text);
  }

  /** Prints a detail, if this screen is verbose. */
  void event(long atNs, String what, String text) {
    if (isVerbose) {
      step(atNs, what, text);
    }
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
      status = (bar + " " + text).strip();
      out.print(CLEAR_LINE + status);
      out.flush();
    } else if (isVerbose && !text.isEmpty() && System.nanoTime() - nextPlainNs >= 0) {
      nextPlainNs = System.nanoTime() + PLAIN_INTERVAL_NS;
      out.println(text);
      out.flush();
    }
  }
}
