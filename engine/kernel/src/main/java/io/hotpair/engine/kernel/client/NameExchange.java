package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;

/**
 * Sends and resends a remote session's requests to open or release its name. Use it only on the
 * polling thread.
 */
final class NameExchange {

  private final NameClaim claim;
  private final long sessionId;
  private final SessionPort port;

  /** The resend interval, which is short enough for the requests to act as keep-alives. */
  private final long intervalNs;

  private boolean areNamesSupported;
  private boolean areChecksumsSupported;
  private boolean awaitsChecksums;
  private boolean isDue = true;
  private long sentNs;

  NameExchange(
      SessionOptions options,
      long sessionId,
      SessionConfig config,
      SessionPort port,
      NamedSessionListener listener) {
    claim = new NameClaim(options.name(), sessionId, config.window(), listener, options.gate());
    this.sessionId = sessionId;
    this.port = port;
    intervalNs = config.keepAliveIntervalNs(options.timings().nameNs());
    onConfig(config);
  }

  void onConfig(SessionConfig config) {
    areNamesSupported |= RulesFeature.SESSIONS_HAVE_NAMES.isIn(config.rules());
    areChecksumsSupported |= RulesFeature.SENDERS_ARE_KNOWN.isIn(config.rules());
  }

  void onTime(long nowNs) {
    isDue |= claim.pollGate();
    if (!isDue && nowNs - sentNs < intervalNs) {
      return;
    }
    isDue = false;
    sentNs = nowNs;
    NameRequest request = claim.request();
    if (!areNamesSupported) {
      port.openSession(sessionId); // the nodes respond with their current configuration
    } else if (request != null) {
      port.name(sessionId, request);
    } else if (awaitsChecksums) {
      port.requestChecksums(sessionId);
    } else {
      port.keepAlive(sessionId);
    }
  }

  void onReply(DirectBuffer buffer, int offset, int length) {
    NameReply reply = NameReply.decode(buffer, offset, length);
    if (reply != null && claim.onReply(reply)) {
      isDue = true;
    }
  }

  /** Starts to ask for the name's checksums. Returns false if the cluster keeps none. */
  boolean requestChecksums() {
    awaitsChecksums = areChecksumsSupported;
    isDue = true;
    return awaitsChecksums;
  }

  /** Returns whether this is the first reply to {@link #requestChecksums}. */
  boolean onChecksums() {
    boolean isFirst = awaitsChecksums;
    awaitsChecksums = false;
    return isFirst;
  }

  void release() {
    isDue = claim.release();
  }

  /** Returns the reason why the name cannot be opened yet, or null. */
  String obstacle() {
    return areNamesSupported
        ? null
        : "Named sessions need version "
            + RulesFeature.SESSIONS_HAVE_NAMES.since()
            + " of Hotpair's rules, and the cluster still uses an older one. This client waits."
            + " Finish the upgrade of every node; 'hotpair status' on the primary's host shows"
            + " which node is awaited.";
  }
}
