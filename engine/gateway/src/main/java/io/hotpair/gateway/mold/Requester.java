package io.hotpair.gateway.mold;

import io.hotpair.gateway.access.FeedSession;
import io.hotpair.gateway.access.RateLimit;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One host's waiting re-requests, and its share of the rate. Not thread-safe. */
final class Requester {
  /** Each receiver has one request at a time, but a host can have many receivers. */
  private static final int MAX_WAITING = 256;

  /** A receiver has long asked again, or asked another server, by then. */
  private static final long EXPIRY_NS = TimeUnit.SECONDS.toNanos(3);

  record Request(InetSocketAddress from, FeedSession session, long number, int count, long atNs) {}

  private final Map<Integer, Request> byPort = new LinkedHashMap<>();
  private final RateLimit rate;
  private final AtomicLong dropped;
  private long heardNs;

  Requester(int perSecond, AtomicLong dropped, long nowNs) {
    this.dropped = dropped;
    rate = new RateLimit(nowNs);
    rate.perSecond(perSecond);
  }

  /** A receiver's new request replaces its earlier one. */
  void add(Request request) {
    heardNs = request.atNs;
    int port = request.from.getPort();
    boolean isFull = byPort.size() == MAX_WAITING && !byPort.containsKey(port);
    if (isFull || byPort.put(port, request) != null) {
      FeedCounts.increment(dropped);
    }
  }

  /** Removes the oldest request, if the rate allows an answer. */
  @Nullable Request take(long nowNs) {
    while (!byPort.isEmpty() && rate.allows(nowNs)) {
      Request oldest = byPort.remove(byPort.keySet().iterator().next());
      if (nowNs - oldest.atNs < EXPIRY_NS) {
        return oldest;
      }
      FeedCounts.increment(dropped);
    }
    return null;
  }

  /** Lets a request that waits for the nodes follow the host's other requests. */
  void putBack(Request request) {
    byPort.put(request.from.getPort(), request);
  }

  RateLimit rate() {
    return rate;
  }

  boolean isIdle(long nowNs) {
    return byPort.isEmpty() && nowNs - heardNs > EXPIRY_NS && rate.allows(nowNs);
  }
}
