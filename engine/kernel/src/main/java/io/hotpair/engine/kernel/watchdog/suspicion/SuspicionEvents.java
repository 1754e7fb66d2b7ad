package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * Receives the failure detector's events. Methods are called on the watchdog's thread and must not
 * block. Periods of silence are in real time, and timestamps are from the clock that drives the
 * watchdog.
 */
public interface SuspicionEvents {
  /** Called for the first heartbeat of a node's incarnation. */
  default void heard(int nodeId, long incarnation, long atNs) {}

  /** Called when a node has been silent for longer than its timeout. */
  default void suspected(int nodeId, long incarnation, long silentNs, long patienceNs, long atNs) {}

  /**
   * Called when a node appears silent to the watchdog, but a peer has recently received its
   * heartbeat. A longer timeout then applies.
   */
  default void disagreed(int nodeId, int heardByNodeId, long silentNs, long boundNs, long atNs) {}

  /**
   * Called when a suspected incarnation sends a heartbeat, which shows that the suspicion was
   * false.
   */
  default void cleared(
      int nodeId, long incarnation, long silentNs, long nextPatienceNs, long atNs) {}

  /**
   * Called when a member sends heartbeats but makes no progress while another member does. The
   * member is treated as suspected.
   */
  default void stuck(int nodeId, long incarnation, StuckReason why, long stuckNs, long atNs) {}

  /** Called after the watchdog itself was stalled. That time does not count against any node. */
  default void ownStall(long gapNs, long atNs) {}

  /** Called when all nodes are silent. The watchdog assumes that the fault is on its own side. */
  default void allSilent(long silentNs, long atNs) {}

  /** Called for the first heartbeat after all nodes were silent. */
  default void heardAgain(long atNs) {}
}
