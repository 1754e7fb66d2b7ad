package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.PeerMessage;

/**
 * A deliberate break of one rule, made from outside: by changing what the production code is told,
 * or what becomes of what it does. One object for each world. The default breaks nothing.
 */
interface Sabotage {
  /** Breaks nothing. */
  Sabotage NONE = new Sabotage() {};

  /**
   * Whether a simulated part is to leave out what it does for a rule: where that is all it takes.
   */
  default boolean breaks(Break rule) {
    return false;
  }

  /** A message that reaches a node. */
  default Message arriving(SimNode node, Message message) {
    return message;
  }

  /** A message that reaches the watchdog. */
  default Message arriving(SimWatchdog watchdog, Message message) {
    return message;
  }

  /** Something rare that a node says to another, or to the watchdog; null if it is kept back. */
  default PeerMessage leaving(SimNode node, PeerMessage message) {
    return message;
  }

  /** A node begins a step. */
  default void beforeStep(SimNode node) {}

  /** Whether a node may send records in this step. */
  default boolean isSending(SimNode node) {
    return true;
  }

  /** Whether a node may apply in this step. */
  default boolean isApplying(SimNode node) {
    return true;
  }

  /** A node forces its journal. */
  default void force(SimNode node) {
    node.disk().force();
  }

  /** A node's process dies. */
  default void onDeath(SimNode node) {}

  /** The watchdog has made a step; true if it is to begin anew because the register was moved. */
  default boolean afterStep(SimWatchdog watchdog) {
    return false;
  }
}
