package io.hotpair.gateway;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connection's timers: when a heartbeat is due, and when to give the connection up. */
final class Liveness {
  /** One tick notices the last write, and another sends the heartbeat. Both fit within a second. */
  static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(700);

  static final long CLIENT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

  /** Far above a failover. After this time, the client may have more luck at another gateway. */
  static final long CLUSTER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  /** How long the operations of a client that has left may still be submitted. */
  static final long LAST_OPERATIONS_NS = TimeUnit.SECONDS.toNanos(2);

  private long heardNs;
  private long wroteNs;
  private long servedNs;
  private long written;

  Liveness(long nowNs) {
    heardNs = nowNs;
    wroteNs = nowNs;
    servedNs = nowNs;
  }

  /** Notes that the client has sent bytes, or that its bytes wait for the gateway. */
  void onHeard(long nowNs) {
    heardNs = nowNs;
  }

  /**
   * Notes a sign of life from the cluster. A login that waits behind a backlog must not time out,
   * and its client owes no heartbeats yet.
   */
  void onClusterHeard(long atNs) {
    if (atNs - servedNs > 0) {
      servedNs = atNs;
    }
    if (atNs - heardNs > 0) {
      heardNs = atNs;
    }
  }

  /**
   * Sends a heartbeat if one is due, and ends the downstream after a timeout.
   *
   * @param problem why the cluster does not serve the connection, or null.
   */
  void onTick(Downstream downstream, @Nullable String problem, long nowNs) {
    if (downstream.written() != written) {
      written = downstream.written();
      wroteNs = nowNs;
    }
    if (problem == null) {
      servedNs = nowNs;
    }
    Ending failure = downstream.failure();
    if (failure != null && nowNs - wroteNs > LAST_OPERATIONS_NS) {
      downstream.end(failure);
    } else if (nowNs - wroteNs > CLIENT_TIMEOUT_NS && downstream.isBlocked()) {
      downstream.end(new Ending(Ending.Code.SLOW_READER, "The client has read nothing for 15 s."));
    } else if (nowNs - heardNs > CLIENT_TIMEOUT_NS) {
      downstream.end(
          new Ending(Ending.Code.CLIENT_SILENT, "Send a heartbeat at least once a second."));
    } else if (problem != null && nowNs - servedNs > CLUSTER_TIMEOUT_NS) {
      downstream.end(new Ending(Ending.Code.CLUSTER_UNAVAILABLE, problem));
    } else if (nowNs - wroteNs >= HEARTBEAT_NS && downstream.isAccepted()) {
      downstream.heartbeat();
    }
  }
}
