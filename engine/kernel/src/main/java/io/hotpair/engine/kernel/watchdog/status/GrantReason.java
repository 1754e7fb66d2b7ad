package io.hotpair.engine.kernel.watchdog.status;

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
  /**
   * The watchdog refused to add a node, because that node is silent or unknown. The members stay
   * the same.
   */
  ADMISSION_REFUSED,
  /**
   * All nodes that a cold start needs have restarted. Only the view's version changes, so that the
   * watchdog can recognize heartbeats that were sent after this point.
   */
  ROLL_CALL,
  /**
   * All members have restarted, and the member with the most advanced journal becomes the primary
   * and only member.
   */
  COLD_START,
  /** An operator forced a promotion. */
  FORCED,
  /** A standby watchdog took over, and reissued the same view under its own ballot. */
  TAKEN_OVER,
  /**
   * A site switch has begun or is reversed, or the watchdog asks for a takeover. The members stay
   * the same.
   */
  SITE_STATE,
  /** The members of the other site were dropped, which ends a site switch or its reversal. */
  SITE_ACTIVATED,
  /** An operator has chosen this side's history over an abandoned one. A timeline starts. */
  HISTORY_KEPT,
  /** An operator has declared a rollback while the primary serves. An epoch starts. */
  LOSS_DECLARED,
  /** An operator has taken note of a loss. The members stay the same. */
  LOSS_CONFIRMED
}
