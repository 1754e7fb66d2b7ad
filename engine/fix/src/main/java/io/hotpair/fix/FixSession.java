package io.hotpair.fix;

import java.util.HashMap;
import java.util.Map;

/**
 * The replicated state of a FIX session, which is everything that must survive a gateway restart.
 * The outgoing MsgSeqNum is not stored here: it is the owner's output number, which Hotpair
 * maintains.
 */
final class FixSession {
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

  FixSession(String compId, long owner) {
    this.compId = compId;
    this.owner = owner;
  }

  /**
   * Returns the order with a ClOrdID, if the order is live or from this trading day. Otherwise
   * returns null.
   */
  FixOrder known(String clOrdId) {
    FixOrder live = orders.get(clOrdId);
    return live == null ? ids.get(clOrdId) : live;
  }
}
