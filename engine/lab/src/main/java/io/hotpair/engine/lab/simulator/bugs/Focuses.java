package io.hotpair.engine.lab.simulator.bugs;

import static io.hotpair.engine.lab.simulator.bugs.Focus.detectedBy;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.scripts.Scenarios;

/** Maps each injected bug to its {@link Focus}. */
public final class Focuses {
  private Focuses() {}

  public static Focus of(InjectedBug bug) {
    return switch (bug) {
      case APPLY_BEFORE_COMMIT -> detectedBy("committed-is-held-by-all", Fault.CUT_NODES);
      case SEND_BEFORE_JOURNALING ->
          detectedBy("one-operation-per-sequence", Fault.CRASH, Fault.BLINK);
      case ACCEPT_AN_OLDER_INCARNATIONS_VIEW ->
          detectedBy("one-sequencer-per-epoch").scenario(Scenarios::failBothNodes);
      case ADMIT_BY_TELLING_ONLY_THE_PRIMARY ->
          detectedBy("members-hold-what-is-committed")
              .nodes(3)
              .scenario(Scenarios::interruptAdmission);
      case GIVE_UP_A_NEWCOMER_AFTER_ASKING_FOR_IT ->
          detectedBy("members-hold-what-is-committed").scenario(Scenarios::interruptAdmission);
      case ADMIT_BY_AN_EARLIER_VIEWS_REQUEST ->
          detectedBy("members-hold-what-is-committed").scenario(Scenarios::repeatAdmitRequest);
      case ASK_FOR_THE_PREFIX_ONCE ->
          detectedBy("one-operation-per-sequence").scenario(Scenarios::interleaveEpochs);
      case CUT_BY_LENGTH_INSTEAD_OF_BY_EPOCH, COUNT_A_HOLD_BEFORE_IT_IS_ALIGNED ->
          detectedBy("one-operation-per-sequence").scenario(Scenarios::divergeJournals);
      case PROMOTE_A_NODE_THAT_IS_NOT_A_MEMBER ->
          detectedBy(
              "one-operation-per-sequence",
              Fault.CRASH,
              Fault.CRASH_ALL,
              Fault.CUT_NODES,
              Fault.POWER_LOSS);
      case ACK_WITHOUT_THE_EPOCH -> detectedBy("no-node-fails").scenario(Scenarios::delayOldAcks);
      case COUNT_AN_EARLIER_INCARNATIONS_ACKS ->
          detectedBy("committed-is-held-by-all").scenario(Scenarios::restartStandbyWithoutFailover);
      case BELIEVE_A_VIEW_ADDRESSED_TO_AN_EARLIER_INCARNATION ->
          detectedBy("register-is-newest").scenario(Scenarios::repeatOldView);
      case FORGET_THE_FORMER_MEMBERS, COLD_START_WITHOUT_A_ROLL_CALL ->
          detectedBy("one-operation-per-sequence")
              .durability(Durability.MAPPED)
              .scenario(Scenarios::losePowerBeforePromotion);
      case FORGET_TO_FORCE_WHEN_ALONE,
          FORGET_TO_FORCE_WHAT_IT_HOLDS_WHEN_LEFT_ALONE,
          APPLY_BEFORE_FORCING_WHEN_ALONE,
          SEND_BEFORE_FORCING_WHEN_ALONE ->
          detectedBy("committed-is-fsynced")
              .durability(Durability.FORCED_WHEN_ALONE)
              .scenario(Scenarios::losePowerAlone);
      case OVERLAP_FSYNCS_WITH_A_MAPPED_STANDBY, COUNT_WHAT_WAS_APPENDED_DURING_AN_FSYNC ->
          detectedBy("sent-is-fsynced", Fault.CRASH_INSIDE).durability(Durability.FORCED);
      case COMMIT_BEFORE_THE_PRIMARYS_FSYNC ->
          detectedBy("committed-is-fsynced", Fault.CRASH_INSIDE).durability(Durability.FORCED);
      case FORGET_TO_FORCE_A_CUT ->
          detectedBy("register-is-newest")
              .durability(Durability.FORCED)
              .scenario(Scenarios::losePowerAfterTruncation);
      case FORGET_TO_FORCE_WHAT_WAS_FOUND ->
          detectedBy("one-operation-per-sequence")
              .durability(Durability.MAPPED)
              .scenario(Scenarios::losePowerAfterRestart);
      case FORGET_THAT_A_HOST_LOST_ITS_POWER, COLD_START_WITHOUT_ALL_MEMBERS ->
          detectedBy("one-operation-per-sequence")
              .durability(Durability.MAPPED)
              .scenario(Scenarios::failBothNodes);
      case IGNORE_A_LONGER_JOURNAL ->
          detectedBy("one-operation-per-sequence")
              .durability(Durability.MAPPED)
              .scenario(script -> script.remount().withLongerJournal());
      case IGNORE_A_FAILED_WRITE ->
          detectedBy("one-operation-per-sequence")
              .durability(Durability.MAPPED)
              .scenario(script -> script.remount().withReport());
      case FORGET_TO_FORCE_BEFORE_A_SNAPSHOT ->
          detectedBy("snapshots-are-history", Fault.SNAPSHOT)
              .nodes(3)
              .durability(Durability.MAPPED)
              .scenario(Scenarios::losePowerAfterSnapshot);
      case FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT ->
          detectedBy("directory-survives-power-loss", Fault.SNAPSHOT);
      case FORGET_TO_FORCE_COPIED_OUTPUTS ->
          detectedBy("directory-survives-power-loss", Fault.SNAPSHOT, Fault.CRASH, Fault.CUT_NODES);
      case PRUNE_TO_THE_NEWEST_SNAPSHOT ->
          detectedBy("retained-snapshots-are-usable", Fault.SNAPSHOT);
      case RAISE_RULES_AHEAD_OF_A_MEMBER, RAISE_RULES_WHILE_A_NODE_IS_AWAY ->
          detectedBy("no-node-fails", Fault.UPGRADE, Fault.CRASH);
      case RAISE_THE_WIRE_WITHOUT_A_WATCHDOG ->
          detectedBy("wire-waits-for-all", Fault.MIXED_WIRE).watchdogs(2);
      case LET_IN_A_BUILD_THAT_IS_TOO_NEW ->
          detectedBy("builds-speak-the-pairs-wire", Fault.MIXED_WIRE);
      case FORGET_THE_WIRE_AT_A_TAKEOVER ->
          detectedBy("wire-only-rises", Fault.MIXED_WIRE, Fault.LOST_REGISTER);
      case TELL_A_VIEW_BEFORE_IT_IS_FORCED ->
          detectedBy("one-view-per-version").scenario(Scenarios::crashWatchdogAfterFailover);
      case TAKE_ANY_DIRECTORY_FOR_THE_ONE_THAT_SERVED ->
          detectedBy(
              "register-is-newest", Fault.WRONG_VOLUME, Fault.SECOND_PROCESS, Fault.CRASH_ALL);
      case FORGET_WHAT_A_DIRECTORY_HAD ->
          detectedBy("one-operation-per-sequence").scenario(Scenarios::restoreOldDirectory);
      case LISTEN_TO_ANOTHER_PAIR ->
          detectedBy("one-operation-per-sequence", Fault.OTHER_PAIR, Fault.CRASH);
      case STOP_AT_A_LONG_ANSWER -> detectedBy("no-node-fails", Fault.LONG_ANSWER);
      case CARRY_A_DECISION_OUT_AGAIN -> detectedBy("decisions-count-once", Fault.FORCE_SCRIPT);
      case TAKE_A_COPY_FOR_THE_REGISTER -> detectedBy("one-register", Fault.REGISTER_COPY);
      case LEAVE_OUT_A_NODE_THAT_IS_NEEDED ->
          detectedBy("nobody-fails", Fault.NODE_LIST, Fault.CRASH);
      case DRAW_THE_SAME_NUMBER_TWICE ->
          detectedBy("one-view-per-version").watchdogs(3).scenario(Scenarios::takeOverTwice);
      case FORGET_A_PROMISE ->
          detectedBy("one-operation-per-sequence")
              .watchdogs(2)
              .scenario(Scenarios::returnToDeposedWatchdog);
      case TAKE_OVER_WITHOUT_ALL_MEMBERS ->
          detectedBy("one-operation-per-sequence").watchdogs(2).scenario(Scenarios::splitCluster);
      case FORGET_WHO_IS_BEING_ADMITTED ->
          detectedBy("one-operation-per-sequence", Fault.LOSS).nodes(3).watchdogs(2);
      case FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS ->
          detectedBy("one-operation-per-sequence")
              .watchdogs(2)
              .durability(Durability.FORCED)
              .scenario(Scenarios::loseViewAndWatchdog);
      case ORDER_HISTORIES_BY_BALLOT -> detectedBy("only-the-stated-loss").kind(RunKind.RECOVERY);
      case ACCEPT_THE_NEW_HOSTS_BOOT ->
          detectedBy("one-operation-per-sequence")
              .kind(RunKind.RECOVERY)
              .durability(Durability.MAPPED);
      case TAKE_EVERY_PROCESS_FOR_COMPLETE, CONFIRM_EVERY_LOSS ->
          detectedBy("losses-are-reported").kind(RunKind.RECOVERY).durability(Durability.MAPPED);
      case PROMOTE_THE_INACTIVE_SITE ->
          detectedBy("sites-change-on-command", Fault.CRASH).kind(RunKind.SITE_SWITCH);
      case SWITCH_WITHOUT_AN_ADMISSION ->
          detectedBy("one-operation-per-sequence", Fault.CUT_NODES).kind(RunKind.SITE_SWITCH);
      case ADMIT_BEFORE_APPLYING ->
          detectedBy("hot-means-ready").scenario(Scenarios::rejoinWithHungService);
      case COUNT_ON_AN_OBSERVER -> detectedBy("observers-do-not-count", Fault.CRASH);
      case GIVE_AN_OUTPUTS_NUMBER_TWICE, TAKE_AN_OUTPUT_OF_EACH_NODE ->
          detectedBy("outputs-exactly-once");
      case LEAVE_AN_OUTPUT_OF_A_LINK_OUT, SUBSCRIBE_A_LINK_WITHOUT_ITS_EPOCH ->
          detectedBy("links-deliver-everything", Fault.CRASH).kind(RunKind.SYSTEM);
      case RELEASE_WHAT_A_LINK_HAS_RECEIVED ->
          detectedBy("links-hold-their-outputs", Fault.SHORT_RETENTION).kind(RunKind.SYSTEM);
      case IGNORE_THE_EPOCH_OF_A_CONFIRMATION ->
          detectedBy("links-hold-their-outputs").kind(RunKind.SYSTEM);
      case PRUNE_UP_TO_THE_LAST_COPY ->
          detectedBy("outputs-are-kept", Fault.SHORT_RETENTION)
              .scenario(Scenarios::joinWithLittleSpace);
      case ANSWER_A_QUESTION_FROM_THE_STATE_AT_HAND ->
          detectedBy("linearizable").scenario(Scenarios::isolateStandby);
      case ANSWER_A_QUERY_BEFORE_THE_NAME_IS_KNOWN ->
          detectedBy("queries-have-their-sender").scenario(Scenarios::isolateStandbyDuringALogin);
      case REPORT_A_POSITION_BEYOND_THE_STATE -> detectedBy("state-then-outputs");
      case BELIEVE_ONE_CLOCK -> detectedBy("time-stays-true", Fault.CLOCK_HOURS_OFF, Fault.CRASH);
      case SKIP_THE_GENERATION_CHECK ->
          detectedBy("live-clients-keep-their-name", Fault.CLIENT_CRASH);
      case TRUST_HEARTBEATS_WITHOUT_PROGRESS, RELAY_NOTHING ->
          detectedBy("core-makes-progress").kind(RunKind.PERMANENT);
      case KEEP_EVERY_PROMISE -> detectedBy("nobody-fails").kind(RunKind.LONG_LIFE).watchdogs(2);
      case NEVER_EXPIRE_SESSIONS -> detectedBy("everything-is-bounded").kind(RunKind.LONG_LIFE);
      case REPAIR_WITHOUT_A_SERVING_PEER ->
          detectedBy("repair-keeps-a-copy", Fault.CORRUPTION, Fault.CRASH, Fault.SNAPSHOT);
      case STOP_FOR_A_REPAIR_AS_A_MEMBER ->
          detectedBy("members-leave-first", Fault.CORRUPTION, Fault.SNAPSHOT);
      case FORGET_THE_REPLY_CACHE -> detectedBy("all-is-well-again", Fault.CUT_CLIENT);
    };
  }
}
