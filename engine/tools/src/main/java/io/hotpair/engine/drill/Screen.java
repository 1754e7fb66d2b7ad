package io.hotpair.engine.drill;

import java.io.PrintWriter;
import java.util.Locale;

/**
 * Lines for people, those about events with the time since the load began, and one status line
 * beneath them: redrawn in place on a terminal, printed once a second elsewhere. Any thread.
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

  /** Times count from here. */
  synchronized void zero(long atNs) {
    zeroNs = atNs;
  }

  /** Something has happened. */
  synchronized void event(long atNs, String what, String text) {
    double atS = (atNs - zeroNs) / NS_PER_S;
    line(String.format(Locale.ROOT, "  %9.4f s  %-12s %s", atS, what, text));
  }

  /** Something happens now. */
  void note(String what, String text) {
    event(System.nanoTime(), what, text);
  }

  /** Prints a line above the status. */
  public synchronized void line(String text) {
    if (isTerminal) {
      out.print(CLEAR_LINE + text + "\n" + status);
    } else {
      out.println(text);
    }
    out.flush();
  }

  /** Shows how things are; empty to end with that. */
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
