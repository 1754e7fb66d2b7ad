package io.hotpair.engine.lab.simulator.base;

/**
 * A rare situation that matters. No check can find a bug in a situation that no run reaches, so the
 * gate fails if its runs miss one. To add one, call {@code SimRun.reach} where it occurs. About 15
 * of the gate's runs should reach it, or an unrelated change can make all of them miss it.
 */
public enum Situation {
  SPLIT_BATCH("a datagram ends inside a batch"),
  BACK_PRESSURE_INSIDE_BATCH("back pressure stops the primary inside a batch"),
  TRUNCATION("a journal is truncated"),
  TRUNCATION_INSIDE_BATCH("a journal is truncated inside a batch"),
  PAUSE_INSIDE_BATCH("the apply stage's turn ends inside a batch"),
  DEATH_DURING_FSYNC("a process dies during an fsync"),
  APPEND_DURING_FSYNC("a log grows during its background fsync"),
  HUNG_FSYNC("a node falls silent, because an fsync exceeds its timeout"),
  TRUNCATION_DURING_FSYNC("a journal is truncated during its fsync"),
  RECORD_AHEAD_OF_FSYNC("a node appends a record that the primary is still fsyncing"),
  FORCED_PEER_RETURNS_UNFORCED("a forced primary serves with a member that is no longer forced"),
  SNAPSHOT_INSTALLED("a joining replica installs the primary's snapshot"),
  INSTANCE_REPLACED("a node replaces its service instance for the primary's snapshot"),
  USED_INSTANCE_RESTORED("an embedded replica reads the primary's snapshot into a used instance"),
  SNAPSHOT_PROOF_FAILED("a snapshot fails its proof"),
  PROOF_FAILED_AFTER_PASS(
      "a proof fails when the node has already stored snapshots on its strength"),
  PROOF_OF_NEXT_VERSION("one launch proves a second service version"),
  UPGRADE_DURING_SNAPSHOT("the service version rises while a snapshot is taken"),
  LAST_SNAPSHOT("a node stores a snapshot at its shutdown"),
  SNAPSHOT_OF_JOINER("a joining replica takes a snapshot"),
  SNAPSHOT_OF_INACTIVE_NODE("a node of the inactive site takes a snapshot"),
  LEAVING_FOR_REPAIR("a member with corrupt files asks to leave the view"),
  REPAIR_FROM_PEER("a node with corrupt files repairs itself from its peer"),
  JOURNAL_SET_ASIDE("a node sets an abandoned history aside"),
  SHARED_HISTORY_KEPT("such a node keeps all records that both histories share"),
  CHANGED_SERVICE("a node restarts with a changed service, and its replay differs"),
  FOREIGN_DIGEST("a node starts with a stored digest of another history"),
  SKIP("an operator skips a call that throws"),
  OUTPUTS_PRUNED("retention deletes a segment of outputs"),
  OUTPUT_GAP("a subscriber needs outputs that are deleted"),
  SUBSCRIBER_OF_LOST_HISTORY("a subscriber has outputs of a lost history"),
  SUBSCRIBER_FROM_STATE("a subscriber continues from a query's state"),
  ADDRESS_CHANGED("a client's address changes"),
  ANSWER_EVICTED("a client asks again for an answer that is evicted"),
  NAME_RELEASED("a client releases its name"),
  ABANDONED_CLAIM("an in-process client never commits a claim"),
  VIEW_CHANGE_DURING_CLAIM("the view changes while an in-process client holds a claim"),
  BLACKOUT("all hosts lose power at once, and no member is complete"),
  BLACKOUT_WITHOUT_LOSS("all hosts lose power at once, and every member is complete"),
  HISTORY_TRIMMED("a node deletes history for lack of space"),
  LOSS_CONFIRMED("an operator confirms the loss of a power failure"),
  ROLLBACK_DECLARED("an operator declares a rollback in place"),
  FORCED_PROMOTION("an operator promotes a stale node"),
  HISTORY_KEPT("an operator keeps the history of a side that is serving"),
  LOSS_REPORTED("the service learns that history may be lost"),
  OLD_RULES_ENDED("a primary raises the rules of an earlier release's journal"),
  LINK_STOPPED("a link stops"),
  LINK_CONFIRMS_LESS("a link confirms fewer outputs than its source has released"),
  LINK_MOVED("an operator moves a link"),
  STANDING_BACKLOG("clients log in and subscribe during a standing backlog");

  private final String description;

  Situation(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
