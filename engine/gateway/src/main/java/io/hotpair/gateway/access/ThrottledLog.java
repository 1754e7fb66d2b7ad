package io.hotpair.gateway.access;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Limits the log lines that unauthenticated peers can cause, so they cannot fill a disk. */
public final class ThrottledLog {
  public static final int MAX_LINES = 20;
  public static final long PERIOD_S = 10;

  private final Consumer<String> out;
  private long periodStartNs;
  private long lines;

  public ThrottledLog(Consumer<String> out) {
    this.out = out;
  }

  public void log(String line, long nowNs) {
    poll(nowNs);
    if (lines == 0) {
      periodStartNs = nowNs;
    }
    if (++lines <= MAX_LINES) {
      out.accept(line);
    }
  }

  /** Reports the number of omitted lines once their period is over. */
  public void poll(long nowNs) {
    if (nowNs - periodStartNs >= TimeUnit.SECONDS.toNanos(PERIOD_S)) {
      if (lines > MAX_LINES) {
        out.accept((lines - MAX_LINES) + " more connections were closed before they logged in");
      }
      lines = 0;
    }
  }
}
