package io.hotpair.engine.client;

import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tracks the earliest deadline of all pending requests. The requests are scanned for timeouts only
 * when that deadline has passed. This is cheaper than a timer per request, because most requests
 * complete in time.
 */
final class Deadlines {
  private static final long MAX_SCAN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private long earliestNs;
  private long scanNs;

  Deadlines(long nowNs) {
    earliestNs = nowNs;
  }

  void add(Request request) {
    if (request.deadlineNs - earliestNs < 0) {
      earliestNs = request.deadlineNs;
    }
  }

  /**
   * Starts a scan if a deadline has passed. If this returns true, the caller must pass every
   * request to {@link #isDue}.
   */
  boolean beginScan(long nowNs) {
    if (nowNs - earliestNs < 0) {
      return false;
    }
    scanNs = nowNs;
    earliestNs = nowNs + MAX_SCAN_INTERVAL_NS;
    return true;
  }

  /**
   * Returns whether the request has expired. If it has not, its deadline is tracked for the next
   * scan.
   */
  boolean isDue(Request request) {
    if (request.isExpired(scanNs)) {
      return true;
    }
    add(request);
    return false;
  }

  /** Removes the expired requests from a collection, and passes them to {@code onDue}. */
  void removeDue(Collection<Request> requests, Consumer<Request> onDue) {
    requests.removeIf(request -> {
      boolean isDue = isDue(request);
      if (isDue) {
        onDue.accept(request);
      }
      return isDue;
    });
  }
}
