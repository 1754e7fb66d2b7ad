package io.hotpair.engine.lab.simulator.plan;

/**
 * The bugs that the simulator can inject. There is one bug for each protocol rule that is easy to
 * get wrong. The simulator must detect every bug. The bugs are injected from outside the production
 * code, and {@link io.hotpair.engine.lab.simulator.bugs.Focuses} defines the runs that trigger each
 * bug.
 */
public enum InjectedBug {
  /**
   * A node assumes that the other members have appended all of the records in its own journal (P5).
   */
  APPLY_BEFORE_COMMIT("P5"),
  /** The primary sends a record before appending the record to its journal (P4). */
  SEND_BEFORE_JOURNALING("P4"),
  /** A restarted node resumes its role in a view that names its earlier incarnation (P2). */
  ACCEPT_AN_OLDER_INCARNATIONS_VIEW("P2"),
  /** Only the primary knows that a joining replica is being added to the view (P8b). */
  ADMIT_BY_TELLING_ONLY_THE_PRIMARY("P8b"),
  /** A standby truncates its journal to the primary's length and ignores the epochs (P6). */
  CUT_BY_LENGTH_INSTEAD_OF_BY_EPOCH("P6"),
  /**
   * While aligning its journal, a standby asks the primary for their common prefix only once. A
   * correct standby repeats the request until the epochs match (P6).
   */
  ASK_FOR_THE_PREFIX_ONCE("P6"),
  /** The watchdog promotes a node that is not in the view (P7). */
  PROMOTE_A_NODE_THAT_IS_NOT_A_MEMBER("P7"),
  /** An ack from another epoch counts in the current epoch (P5). */
  ACK_WITHOUT_THE_EPOCH("P5"),
  /** The acks of a node's earlier incarnation count for its current incarnation (P5). */
  COUNT_AN_EARLIER_INCARNATIONS_ACKS("P5"),
  /** A node accepts a view that was sent to its earlier incarnation (P2). */
  BELIEVE_A_VIEW_ADDRESSED_TO_AN_EARLIER_INCARNATION("P2"),
  /** A standby sends acks before its journal is aligned with the current epoch (P6). */
  COUNT_A_HOLD_BEFORE_IT_IS_ALIGNED("P6"),
  /** The primary abandons a joining replica after asking the watchdog to add that replica (P8c). */
  GIVE_UP_A_NEWCOMER_AFTER_ASKING_FOR_IT("P8c"),
  /** The watchdog accepts an admission request from an earlier view (P8b). */
  ADMIT_BY_AN_EARLIER_VIEWS_REQUEST("P8b"),
  /** The watchdog performs a cold start although a member of the last view is missing (P9). */
  COLD_START_WITHOUT_ALL_MEMBERS("P9"),
  /**
   * A cold start waits only for the members of the newest view, although no node has installed that
   * view. A correct cold start also waits for the members of the previous view (P7).
   */
  FORGET_THE_FORMER_MEMBERS("P7"),
  /**
   * In a cold start, the watchdog compares stale journal positions, which were reported before the
   * last node failed (P9).
   */
  COLD_START_WITHOUT_A_ROLL_CALL("P9"),
  /** The only remaining member does not fsync its journal (P9). */
  FORGET_TO_FORCE_WHEN_ALONE("P9"),
  /** The only remaining member installs the view without fsyncing its existing records (P9). */
  FORGET_TO_FORCE_WHAT_IT_HOLDS_WHEN_LEFT_ALONE("P9"),
  /** The only remaining member applies a record before fsyncing the record (P9). */
  APPLY_BEFORE_FORCING_WHEN_ALONE("P9"),
  /** The only remaining member sends a record before fsyncing the record (P4). */
  SEND_BEFORE_FORCING_WHEN_ALONE("P4"),
  /** An fsync counts for the records that were appended while it was under way (D3). */
  COUNT_WHAT_WAS_APPENDED_DURING_AN_FSYNC("D3"),
  /** A standby with forced durability does not wait for the primary's fsync (D1). */
  COMMIT_BEFORE_THE_PRIMARYS_FSYNC("D1"),
  /**
   * The primary sends before its fsync to a standby that takes a record's arrival as proof (D1).
   */
  OVERLAP_FSYNCS_WITH_A_MAPPED_STANDBY("D1"),
  /**
   * A journal truncation is not fsynced. A power failure can then undo the truncation, and lose
   * records that were fsynced later (P6).
   */
  FORGET_TO_FORCE_A_CUT("P6"),
  /**
   * A node moves its corrupt files aside although it has found no serving peer from which to
   * restore them (B3).
   */
  REPAIR_WITHOUT_A_SERVING_PEER("B3"),
  /** A member that could still serve stops for a repair before a view has removed it (S10). */
  STOP_FOR_A_REPAIR_AS_A_MEMBER("S10"),
  /** A restarted node reports its journal position without fsyncing the journal first (P9). */
  FORGET_TO_FORCE_WHAT_WAS_FOUND("P9"),
  /** A node takes a snapshot of records that are not fsynced, and prunes the journal (P8a). */
  FORGET_TO_FORCE_BEFORE_A_SNAPSHOT("P8a"),
  /** The service version is raised to a version that a member does not support (I4). */
  RAISE_RULES_AHEAD_OF_A_MEMBER("I4"),
  /**
   * The service version is raised while a node is down, although that node may return with its old
   * build (I4).
   */
  RAISE_RULES_WHILE_A_NODE_IS_AWAY("I4"),
  /**
   * The wire version is raised although one of the watchdogs has never run the newer build (I4).
   */
  RAISE_THE_WIRE_WITHOUT_A_WATCHDOG("I4"),
  /** The watchdog registers a build that does not support the cluster's wire version (I4). */
  LET_IN_A_BUILD_THAT_IS_TOO_NEW("I4"),
  /** During a takeover, the watchdog ignores the wire version that the nodes have stored (W4). */
  FORGET_THE_WIRE_AT_A_TAKEOVER("W4"),
  /** The watchdog sends a view before the view is durable in the register (P1). */
  TELL_A_VIEW_BEFORE_IT_IS_FORCED("P1"),
  /**
   * The watchdog does not check that a member has restarted in the same directory that it used
   * before (I1).
   */
  TAKE_ANY_DIRECTORY_FOR_THE_ONE_THAT_SERVED("I1"),
  /** The watchdog accepts an old copy of a member's directory as current (I2). */
  FORGET_WHAT_A_DIRECTORY_HAD("I2"),
  /** A node accepts views from the watchdog of another cluster (I3). */
  LISTEN_TO_ANOTHER_PAIR("I3"),
  /** A client request with an oversized answer stops every node (I6). */
  STOP_AT_A_LONG_ANSWER("I6"),
  /** An operator command that was left in a start script takes effect again (I5). */
  CARRY_A_DECISION_OUT_AGAIN("I5"),
  /** The last primary resumes alone although its host has lost power (I7). */
  FORGET_THAT_A_HOST_LOST_ITS_POWER("I7"),
  /** A process that answers from memory counts as complete after a power failure (H2). */
  TAKE_EVERY_PROCESS_FOR_COMPLETE("H2"),
  /** The register stores every loss as confirmed, and so forgets a declaration too (H2). */
  CONFIRM_EVERY_LOSS("H2"),
  /** The last primary restarts alone, although a standby reports a longer journal (J4). */
  IGNORE_A_LONGER_JOURNAL("J4"),
  /** The last primary restarts alone, although it has reported a failed write (J4). */
  IGNORE_A_FAILED_WRITE("J4"),
  /** A watchdog becomes active with a copy of the register (I8). */
  TAKE_A_COPY_FOR_THE_REGISTER("I8"),
  /**
   * The watchdog accepts a node list without a node whose journal may contain committed operations
   * (P7).
   */
  LEAVE_OUT_A_NODE_THAT_IS_NEEDED("P7"),
  /** Two watchdogs that are unaware of each other use the same ballot (W1). */
  DRAW_THE_SAME_NUMBER_TWICE("W1"),
  /** A restarted node forgets its promise to a watchdog (W2). */
  FORGET_A_PROMISE("W2"),
  /** A watchdog takes over although a member may still follow the previous watchdog (W3). */
  TAKE_OVER_WITHOUT_ALL_MEMBERS("W3"),
  /**
   * A primary does not store which replica it is adding to the view, and so forgets that replica in
   * a crash (W3).
   */
  FORGET_WHO_IS_BEING_ADMITTED("W3"),
  /** A node serves alone under a view that it has not fsynced (W4). */
  FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS("W4"),
  /** A forced promotion starts no timeline, so a returning node's higher ballot undoes it (R2). */
  ORDER_HISTORIES_BY_BALLOT("R2"),
  /** An accepted directory counts as one whose host has never lost power (R1). */
  ACCEPT_THE_NEW_HOSTS_BOOT("R1"),
  /** The primary admits a replica that has appended the records, but has not applied them (J2). */
  ADMIT_BEFORE_APPLYING("J2"),
  /** The watchdog promotes a node of the inactive site without an operator (X2). */
  PROMOTE_THE_INACTIVE_SITE("X2"),
  /** A site switch moves the primary to a node that was not admitted (X1). */
  SWITCH_WITHOUT_AN_ADMISSION("X1"),
  /** An observer sends acks as if it were a joining replica (P12). */
  COUNT_ON_AN_OBSERVER("P12"),
  /** A snapshot is completed before the outputs that it covers are fsynced (O4). */
  FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT("O4"),
  /** A snapshot from the primary is installed before its copied outputs are fsynced (J1). */
  FORGET_TO_FORCE_COPIED_OUTPUTS("J1"),
  /** The journal is pruned up to the newest snapshot, so the older snapshots are useless. */
  PRUNE_TO_THE_NEWEST_SNAPSHOT("retention"),
  /** A joining node makes room by deleting outputs whose copies are not installed yet (J1). */
  PRUNE_UP_TO_THE_LAST_COPY("J1"),
  /** Two outputs of a stream have the same number (O1). */
  GIVE_AN_OUTPUTS_NUMBER_TWICE("O1"),
  /** A subscriber processes every node's copy of an output (O3). */
  TAKE_AN_OUTPUT_OF_EACH_NODE("O3"),
  /** A link to another component resumes after the wrong output, and so skips one (O9). */
  LEAVE_AN_OUTPUT_OF_A_LINK_OUT("O9"),
  /**
   * A link subscribes without the epoch of its last output, so its source checks no history (K1).
   */
  SUBSCRIBE_A_LINK_WITHOUT_ITS_EPOCH("K1"),
  /** A source releases the outputs that a link's target has merely received (K2). */
  RELEASE_WHAT_A_LINK_HAS_RECEIVED("K2"),
  /** A source releases outputs by their numbers, even if the target has a lost history's (K2). */
  IGNORE_THE_EPOCH_OF_A_CONFIRMATION("K2"),
  /** A linearizable query is answered without being ordered among the operations. */
  ANSWER_A_QUESTION_FROM_THE_STATE_AT_HAND("linearizable reads"),
  /**
   * A replica answers a session's first query even if it has not applied the session's name (Q1).
   */
  ANSWER_A_QUERY_BEFORE_THE_NAME_IS_KNOWN("Q1"),
  /** A query's answer carries the position of an output that it does not reflect (Q2). */
  REPORT_A_POSITION_BEYOND_THE_STATE("Q2"),
  /** Records are timestamped with the primary's clock even if the other clocks disagree. */
  BELIEVE_ONE_CLOCK("true time"),
  /**
   * A request to open a session name succeeds even if the request carries an outdated generation of
   * that name (C2).
   */
  SKIP_THE_GENERATION_CHECK("C2"),
  /** The watchdog keeps a member that sends heartbeats but makes no progress (L1). */
  TRUST_HEARTBEATS_WITHOUT_PROGRESS("L1"),
  /** The hot standby relays nothing for a client that cannot reach the primary (L4). */
  RELAY_NOTHING("L4"),
  /**
   * A standby watchdog keeps every promise that it has ever received. After a takeover, its first
   * view is too large for a frame (L3).
   */
  KEEP_EVERY_PROMISE("L3"),
  /** The session of a client that has crashed never expires (L3). */
  NEVER_EXPIRE_SESSIONS("L3"),
  /** A retried operation gets no answer, which violates exactly-once processing. */
  FORGET_THE_REPLY_CACHE("exactly once");

  private final String rule;

  InjectedBug(String rule) {
    this.rule = rule;
  }

  /** Returns the protocol rule that the bug breaks. */
  public String rule() {
    return rule;
  }
}
