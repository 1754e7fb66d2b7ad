package io.hotpair.transport.socket;

import io.aeron.exceptions.AeronEvent;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameRejections.Reason;
import java.net.InetSocketAddress;
import org.agrona.ErrorHandler;

/**
 * Counts the datagrams that a driver's sockets reject. For each reason, it logs only the 1st, 10th,
 * 100th and so on, so that a flood cannot fill the log. Thread-safe. It allocates only to log.
 */
public final class RejectedDatagrams {
  private static final int LOG_FACTOR = 10;

  private final FrameRejections counts = new FrameRejections();
  private final ErrorHandler warnings;

  public RejectedDatagrams(ErrorHandler warnings) {
    this.warnings = warnings;
  }

  public FrameRejections counts() {
    return counts;
  }

  synchronized void add(Reason reason, InetSocketAddress source) {
    counts.reject(reason);
    long count = counts.count(reason);
    // UnheardSenders reports missing and wrong keys.
    if (reason != Reason.SIGNATURE && isLogged(count)) {
      warnings.onError(
          new AeronEvent(
              "Rejected a datagram from "
                  + source.getAddress().getHostAddress()
                  + " ("
                  + count
                  + " of this kind so far): "
                  + explain(reason)));
    }
  }

  private static boolean isLogged(long count) {
    long rest = count;
    while (rest % LOG_FACTOR == 0) {
      rest /= LOG_FACTOR;
    }
    return rest == 1;
  }

  private static String explain(Reason reason) {
    return switch (reason) {
      case SPEAKER ->
          "its key is not valid for the stream. The stream is unaffected. Check that only clients"
              + " use the keys in hotpair.client.keys.";
      case CAPACITY ->
          "there is no memory for the stream that it opens. The sender is not served. Give the"
              + " client the cluster's hotpair.operation.max.length, close unused clients, or add"
              + " shared memory.";
      default ->
          "it is malformed or contradicts its stream. Other senders are unaffected. Check what"
              + " sends to Hotpair's ports from that host.";
    };
  }
}
