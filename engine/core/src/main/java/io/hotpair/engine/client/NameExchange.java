package io.hotpair.engine.client;

import io.hotpair.engine.kernel.client.NameClaim;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.engine.session.SessionName;
import io.hotpair.transport.message.IngressPublisher;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Sends and resends a remote session's requests to open or release its name. Use it only on the
 * polling thread.
 */
final class NameExchange {
  /**
   * The maximum interval between resends of a request. It is longer than a typical failover,
   * because every resent request adds a journal record.
   */
  private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NameClaim claim;
  private final long sessionId;
  private final IngressPublisher ingress;
  private final Runnable requestConfig;

  /** The actual resend interval, which is short enough for the requests to act as keep-alives. */
  private final long intervalNs;

  private boolean areNamesSupported;
  private boolean isDue = true;
  private long sentNs;

  /**
   * {@code requestConfig} makes the nodes resend the cluster configuration, which arrives in {@link
   * #onConfig}.
   */
  NameExchange(
      SessionName name,
      long sessionId,
      SessionConfig config,
      IngressPublisher ingress,
      Runnable requestConfig,
      NamedSessionListener listener) {
    claim = new NameClaim(name, sessionId, config.window(), listener);
    this.sessionId = sessionId;
    this.ingress = ingress;
    this.requestConfig = requestConfig;
    intervalNs = Math.min(REPEAT_NS, config.keepAliveIntervalNs());
    onConfig(config);
  }

  void onConfig(SessionConfig config) {
    areNamesSupported |= config.rules() >= ReplicatedState.SESSIONS_HAVE_NAMES;
  }

  void onTime(long nowNs) {
    if (!isDue && nowNs - sentNs < intervalNs) {
      return;
    }
    isDue = false;
    sentNs = nowNs;
    NameRequest request = claim.request();
    if (!areNamesSupported) {
      requestConfig.run();
    } else if (request != null) {
      ingress.sessionName(sessionId, request.encode());
    }
  }

  void onReply(DirectBuffer buffer, int offset, int length) {
    NameReply reply = NameReply.decode(buffer, offset, length);
    if (reply != null && claim.onReply(reply)) {
      isDue = true;
    }
  }

  void release() {
    isDue = claim.release();
  }

  /** Returns the reason why the name cannot be opened yet, or null. */
  String obstacle() {
    return areNamesSupported
        ? null
        : "Named sessions need version "
            + ReplicatedState.SESSIONS_HAVE_NAMES
            + " of Hotpair's rules, and the cluster still uses an older one. This client waits."
            + " Finish the upgrade of every node; 'hotpair status' on the primary's host shows"
            + " which node is awaited.";
  }
}
