package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * The way in which a member that still sends heartbeats is failing to make progress (a gray
 * failure, P10).
 */
public enum StuckReason {
  /** The member's journal is behind the primary's journal and is not growing. */
  JOURNAL,
  /**
   * The member has stopped applying, while another member has applied more records, or all records
   * that it knows to be committed.
   */
  APPLY,
  /** The primary cannot commit, because it does not receive the member's acks. */
  ACK,
  /** The member's network stops or throttles commits (N3). */
  LINK,
  /**
   * The member has not installed a view that another member has, or cannot receive the next view.
   */
  VIEW
}
