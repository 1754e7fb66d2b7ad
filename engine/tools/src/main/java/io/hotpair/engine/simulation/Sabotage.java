package io.hotpair.engine.simulation;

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
  default Frame arriving(SimNode node, Frame frame) {
    return frame;
  }

  /** A message that reaches the watchdog. */
  default Frame arriving(SimWatchdog watchdog, Frame frame) {
    return frame;
  }

  /** A control frame or an answer that a node sends. Returns null to drop it. */
  default Frame leaving(SimNode node, Frame frame) {
    return frame;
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
