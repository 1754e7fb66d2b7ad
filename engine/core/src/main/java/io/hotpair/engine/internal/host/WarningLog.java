package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.EventLog;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Logs a limited number of warnings a minute, so that a repeating warning cannot rotate the other
 * events out of the log. Messages that differ only in their numbers are of one kind. Thread-safe.
 */
final class WarningLog {
  static final int MAX_OF_KIND = 8;
  static final int MAX_KINDS = 32;
  static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);
  private static final Pattern NUMBER = Pattern.compile("-?\\d+");

  private final EventLog log;
  private final Map<String, Integer> counts = new HashMap<>();
  private long periodStartNs;
  private long suppressed;

  WarningLog(EventLog log) {
    this.log = log;
  }

  synchronized void add(String message, long nowNs) {
    if (counts.isEmpty() || nowNs - periodStartNs >= PERIOD_NS) {
      counts.clear();
      periodStartNs = nowNs;
    }
    String kind = NUMBER.matcher(String.valueOf(message)).replaceAll("");
    int count = counts.getOrDefault(kind, 0);
    if (count == MAX_OF_KIND || (count == 0 && counts.size() == MAX_KINDS)) {
      suppressed++;
      return;
    }
    counts.put(kind, count + 1);
    log.event("warning", "message", message, "suppressed", suppressed);
    suppressed = 0;
  }
}
