package io.hotpair.engine.kernel.client;

import java.util.Locale;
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
  public static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Map<Long, String> found = new TreeMap<>();
  private final long listenNs;
  private long answeredAtNs;

  public ClusterFinder(long listenNs) {
    this.listenNs = listenNs;
  }

  /** Records a response from a cluster. */
  public void onOpened(long clusterId, String source, long nowNs) {
    if (found.isEmpty()) {
      answeredAtNs = nowNs;
    }
    found.put(clusterId, source);
  }

  /** Returns whether every running cluster has had time to respond. */
  public boolean isDone(long nowNs) {
    return !found.isEmpty() && nowNs - answeredAtNs >= listenNs;
  }

  /** Returns whether more than one cluster has responded. */
  public boolean isAmbiguous() {
    return found.size() > 1;
  }

  /** Returns the cluster's id. Call this only if exactly one cluster has responded. */
  public long clusterId() {
    assert found.size() == 1 : found;
    return found.keySet().iterator().next();
  }

  /** Returns the error message for the case that several clusters have responded. */
  public String ambiguity() {
    return found.size()
        + " clusters respond at this address, so the client uses none of them: "
        + found.entrySet().stream()
            .map(pair ->
                String.format(Locale.ROOT, "cluster %016x at %s", pair.getKey(), pair.getValue()))
            .collect(Collectors.joining(", "))
        + ". Give each cluster its own name, multicast group or ports, and configure this client"
        + " for the right one";
  }
}
