package io.hotpair.engine.internal.protocol.watchdog;

/** Why a view was granted. */
public enum GrantReason {
  /** The first view of a new cluster. */
  FIRST_START,
  /** A hot standby was dropped. */
  MEMBER_DROPPED,
  /** Failover: the primary was dropped, and a survivor was promoted. */
  PRIMARY_REPLACED,
  /** Switchover: another member became primary on request. */
  MOVED,
  /** A node was added at the primary's request. */
  ADMITTED,
  /** The node that the primary wanted to add is silent or unknown, so the members stay the same. */
  ADMISSION_REFUSED,
  /**
   * All nodes that a cold start needs are back. The members stay the same, and heartbeats with this
   * version are known to come from after the restart.
   */
  ROLL_CALL,
  /** All members restarted, and the most advanced one begins alone. */
  COLD_START,
  /** An operator forced a promotion. */
  FORCED,
  /** A standby watchdog took over, and grants the same view under its own ballot. */
  TAKEN_OVER
}
