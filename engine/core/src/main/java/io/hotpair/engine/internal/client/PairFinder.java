package io.hotpair.engine.internal.client;

import io.hotpair.transport.ClusterId;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds out which pair a client has found, before it gives it anything: where two answer to one
 * name, a guess would put orders into the wrong market. It knows no network and no clock. One
 * thread.
 */
public final class PairFinder {
  /**
   * From the first answer on: a pair that is there answers within a few milliseconds, and is asked
   * again meanwhile.
   */
  static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Map<Long, String> found = new TreeMap<>();
  private long answeredAtNs;

  /** A pair has answered. */
  public void onOpened(long clusterId, String source, long nowNs) {
    if (found.isEmpty()) {
      answeredAtNs = nowNs;
    }
    found.put(clusterId, source);
  }

  /** Whether every pair that is there has had the time to answer. */
  public boolean isDone(long nowNs) {
    return !found.isEmpty() && nowNs - answeredAtNs >= LISTEN_NS;
  }

  /** Whether there are several. */
  public boolean isAmbiguous() {
    return found.size() > 1;
  }

  /** The pair's id, if there is one and no other. */
  public long clusterId() {
    return found.keySet().iterator().next();
  }

  /** What to say if there are several. */
  public String ambiguity() {
    return found.size()
        + " clusters respond at this address, so the client uses none of them: "
        + found.entrySet().stream()
            .map(pair -> "cluster " + ClusterId.text(pair.getKey()) + " at " + pair.getValue())
            .collect(Collectors.joining(", "))
        + ". Give each cluster its own name, multicast group or ports, and configure this client"
        + " for the right one";
  }
}
