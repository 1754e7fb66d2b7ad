package io.hotpair.engine.internal.client;

import io.hotpair.transport.frame.ClusterId;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Identifies the cluster that responds to a client, before the client sends any operation. If two
 * clusters with the same name respond, the client must not guess, because its operations could
 * reach the wrong cluster. This class has no network and no clock. Not thread-safe.
 */
public final class ClusterFinder {
  /**
   * How long to wait for other clusters after the first response. A running cluster responds within
   * a few milliseconds, and the request is repeated during the wait.
   */
  static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Map<Long, String> found = new TreeMap<>();
  private long answeredAtNs;

  /** Records a response from a cluster. */
  public void onOpened(long clusterId, String source, long nowNs) {
    if (found.isEmpty()) {
      answeredAtNs = nowNs;
    }
    found.put(clusterId, source);
  }

  /** Returns whether every running cluster has had time to respond. */
  public boolean isDone(long nowNs) {
    return !found.isEmpty() && nowNs - answeredAtNs >= LISTEN_NS;
  }

  /** Returns whether more than one cluster has responded. */
  public boolean isAmbiguous() {
    return found.size() > 1;
  }

  /** Returns the cluster's id. Call this only if exactly one cluster has responded. */
  public long clusterId() {
    return found.keySet().iterator().next();
  }

  /** Returns the error message for the case that several clusters have responded. */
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
