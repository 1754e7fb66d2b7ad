package io.hotpair.transport.socket;

import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

/** Reports each bad path of a driver at most twice a minute. Thread-safe. */
public final class PathWarnings {
  static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

  /** If more paths fail together, the cause is on this host, and more reports would add nothing. */
  static final int MAX_PATHS = 8;

  /** The kind and the address of each problem that was reported in this interval. */
  private final Set<List<Object>> reported = new HashSet<>();

  private final ErrorHandler events;
  private final NanoClock clock;
  private long intervalStartNs;

  public PathWarnings(ErrorHandler events, NanoClock clock) {
    this.events = events;
    this.clock = clock;
    intervalStartNs = clock.nanoTime();
  }

  void onSendFailed(InetSocketAddress to, Exception error) {
    if (isDue(PathEvent.Kind.SEND_FAILED, to)) {
      report(
          PathEvent.Kind.SEND_FAILED,
          to,
          "This host cannot send to {host} ({detail}). Other destinations are not affected. Check this"
              + " host's interfaces and routes, and the firewalls on the path.",
          String.valueOf(error.getMessage()));
    }
  }

  void onLargeDatagramsLost(InetSocketAddress from, int mtuLength) {
    if (isDue(PathEvent.Kind.LARGE_DATAGRAMS_LOST, from)) {
      report(
          PathEvent.Kind.LARGE_DATAGRAMS_LOST,
          from,
          "Small datagrams from {host} arrive, but retransmissions of up to {detail} bytes do not. The"
              + " path's MTU is probably too small. Correct it, or lower hotpair.mtu on all hosts."
              + " 'hotpair doctor' tests the path.",
          Integer.toString(mtuLength));
    }
  }

  private synchronized boolean isDue(PathEvent.Kind kind, InetSocketAddress peer) {
    long nowNs = clock.nanoTime();
    if (nowNs - intervalStartNs >= INTERVAL_NS) {
      intervalStartNs = nowNs;
      reported.clear();
    }
    return reported.size() < MAX_PATHS && reported.add(List.of(kind, peer.getAddress()));
  }

  /**
   * Avoids formatters and concatenation, whose first use would delay heartbeats during an outage.
   */
  private void report(PathEvent.Kind kind, InetSocketAddress peer, String template, String detail) {
    String host = peer.getAddress().getHostAddress();
    events.onError(
        new PathEvent(kind, host, template.replace("{host}", host).replace("{detail}", detail)));
  }
}
