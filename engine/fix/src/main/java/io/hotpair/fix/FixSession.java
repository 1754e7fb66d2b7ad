package io.hotpair.fix;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The replicated state of a FIX session, which is everything that must survive a gateway restart.
 * The outgoing MsgSeqNum follows from the owner's output number, which Hotpair maintains.
 */
final class FixSession {
  static final long UNKNOWN = -1;

  final String compId;

  /** The owner id to which the session's outgoing messages are published. */
  final long owner;

  /** Whether the session receives copies of all execution reports. */
  boolean isDropCopy;

  /** The MsgSeqNum expected in the counterparty's next message. */
  long next = 1;

  /** The id of the current connection. See {@link LogonAnswer#connection}. */
  long connection;

  /** Whether the current connection is logged on, according to the gateway's last report. */
  boolean isLoggedOn;

  /** The session's live orders, by ClOrdID. */
  final Map<String, FixOrder> orders = new HashMap<>();

  final UsedIds ids = new UsedIds(UsedIds.MAX_IDS);

  // The remaining fields count only from service version 5.

  final Receipts receipts = new Receipts();
  SessionPolicy policy = SessionPolicy.INITIAL;
  Numbering numbering = Numbering.NEVER_RESET;

  /** Whether the session has asked for a reset, or has been configured for one. */
  boolean isResetting;

  /** The replicated time of the last accepted Logon, less {@link #leadMs}. */
  long logonNs;

  /** How far the replicated time was ahead of the true time at that Logon. It is usually 0. */
  long leadMs;

  /** The SendingTime of the last accepted Logon. */
  long logonSentMs;

  /** The Logons since the last accepted one that were refused for a low MsgSeqNum. */
  long lowLogons;

  /** The latest time at which the counterparty first sent an order request, by its own clock. */
  long lastRequestMs;

  /** The value of {@link #lastRequestMs} at the last reset. */
  long lastRequestBeforeResetMs;

  /** The number of the newest output. It is {@link #UNKNOWN} at the start of service version 6. */
  long lastOutput;

  /** Counts only from service version 7. */
  final Recovery recovery = new Recovery();

  FixSession(String compId, long owner) {
    this.compId = compId;
    this.owner = owner;
  }

  /** Assumes the worst about what service versions before 5 did not record. */
  void upgrade() {
    receipts.assumeUnconfirmed();
    logonNs = ids.dayStartNs();
    lastRequestMs = TimeUnit.NANOSECONDS.toMillis(ids.dayEndNs());
  }

  /**
   * Returns the order with a ClOrdID, if the order is live or from this trading day. Otherwise
   * returns null. An order from before service version 7 has a garbled ClOrdID, and must still be
   * found: it could otherwise not be cancelled, and its resend would trade again.
   */
  FixOrder known(String clOrdId) {
    FixOrder order = find(clOrdId);
    if (order != null) {
      return order;
    }
    String garbled = Fields.garbled(clOrdId);
    return garbled.equals(clOrdId) ? null : find(garbled);
  }

  private FixOrder find(String clOrdId) {
    FixOrder live = orders.get(clOrdId);
    return live == null ? ids.get(clOrdId) : live;
  }
}
