package io.hotpair.gateway;

import io.hotpair.engine.client.ClusterProbe;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides whether a load balancer should send clients to this gateway. */
final class Readiness {
  static final long HANG_NS = TimeUnit.SECONDS.toNanos(5);

  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final String STARTING = "No node has responded yet.";

  private final ClusterProbe probe;
  private volatile long polledNs;
  private volatile @Nullable String problem = STARTING;

  Readiness(ClusterProbe probe, long nowNs) {
    this.probe = probe;
    polledNs = nowNs;
  }

  /** Call this on the gateway's thread. */
  void poll(long nowNs) {
    if (nowNs - polledNs >= TICK_NS) {
      probe.poll();
      // In this order, a timeout between the two calls is never taken for the start.
      boolean isServing = probe.isServing();
      String standstill = probe.standstill();
      problem = isServing || standstill != null ? standstill : STARTING;
      polledNs = nowNs;
    }
  }

  /** Returns null if the gateway is ready. Thread-safe. */
  @Nullable String problem(long nowNs) {
    return nowNs - polledNs > HANG_NS
        ? "The gateway's thread has been stalled for more than 5 seconds. Take a thread dump, and"
            + " restart the gateway."
        : problem;
  }
}
