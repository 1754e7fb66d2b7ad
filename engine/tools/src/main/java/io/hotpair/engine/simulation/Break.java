package io.hotpair.engine.simulation;

import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The injected bugs, one for each rule that is easy to get wrong. The simulator must detect each of
 * them. They act from outside the production code, and {@link Focuses} says which runs provoke
 * each.
 */
@SuppressWarnings("ImmutableEnumChecker") // the suppliers have no state
public enum Break {
  /** P5: a node takes it that the others hold whatever it holds itself. */
  APPLY_BEFORE_COMMIT("P5", atNodes(NodeBreaks::holdingAll)),
  /** P4: the primary sends a record that is not in its journal yet. */
  SEND_BEFORE_JOURNALING("P4", DiskBreaks.SendBeforeJournaling::new),
  /** P2: a restarted node takes its place in a view that names an incarnation before it. */
  ACCEPT_AN_OLDER_INCARNATIONS_VIEW("P2", atNodes(NodeBreaks::namingThisIncarnation)),
  /** P8 b: only the primary knows that it admits somebody. */
  ADMIT_BY_TELLING_ONLY_THE_PRIMARY("P8b", atNodes(NodeBreaks::bindingNobody)),
  /** P6: a follower keeps all of its journal that is not longer than the primary's. */
  CUT_BY_LENGTH_INSTEAD_OF_BY_EPOCH("P6", NodeBreaks.CutByLength::new),
  /** P6: a follower does not ask again until both name the same epoch for the last record left. */
  ASK_FOR_THE_PREFIX_ONCE("P6", NodeBreaks.AskForThePrefixOnce::new),
  /** P7: the watchdog makes a node primary that is not in the view. */
  PROMOTE_A_NODE_THAT_IS_NOT_A_MEMBER("P7", WatchdogBreaks.PromoteOutsider::new),
  /** P5: a hold that was said in another epoch counts in this one. */
  ACK_WITHOUT_THE_EPOCH("P5", atNodes(NodeBreaks::inThisEpoch)),
  /** P5: what an earlier incarnation held counts for the later one. */
  COUNT_AN_EARLIER_INCARNATIONS_ACKS("P5", NodeBreaks.HoldsOfEarlierIncarnation::new),
  /** P2: a node believes a view that was sent to an incarnation before it. */
  BELIEVE_A_VIEW_ADDRESSED_TO_AN_EARLIER_INCARNATION("P2", atNodes(NodeBreaks::toThisIncarnation)),
  /** P6: a follower says what it holds before its journal is aligned with the epoch. */
  COUNT_A_HOLD_BEFORE_IT_IS_ALIGNED("P6", NodeBreaks.HoldBeforeAligned::new),
  /** P8 c: the primary drops a newcomer by itself after it has asked for it. */
  GIVE_UP_A_NEWCOMER_AFTER_ASKING_FOR_IT("P8c", NodeBreaks.GiveUpNewcomer::new),
  /** P8 b: an Admit is taken as binding although a higher view came after it. */
  ADMIT_BY_AN_EARLIER_VIEWS_REQUEST("P8b", atWatchdogs(WatchdogBreaks::ofThisView)),
  /** P9: the watchdog starts anew although a member of the last view is missing. */
  COLD_START_WITHOUT_ALL_MEMBERS("P9", WatchdogBreaks.ColdStartWithoutAll::new),
  /** P7: a survivor that never took its view up is all that a cold start asks for. */
  FORGET_THE_FORMER_MEMBERS("P7"),
  /** P9: a cold start compares journals by what nodes said before all had died. */
  COLD_START_WITHOUT_A_ROLL_CALL("P9", WatchdogBreaks.NoRollCall::new),
  /** P9: a survivor that is alone does not force. */
  FORGET_TO_FORCE_WHEN_ALONE("P9", DiskBreaks.NeverForced::new),
  /** P9: a survivor that is left alone does not force what it holds before it takes the view up. */
  FORGET_TO_FORCE_WHAT_IT_HOLDS_WHEN_LEFT_ALONE("P9", DiskBreaks.HeldNotForced::new),
  /** P9: a survivor that is alone applies a record before it is forced. */
  APPLY_BEFORE_FORCING_WHEN_ALONE("P9", DiskBreaks.AppliedUnforced::new),
  /** P4: a survivor that is alone sends a record before it is forced. */
  SEND_BEFORE_FORCING_WHEN_ALONE("P4", DiskBreaks.ForcedLate::new),
  /** P6: what is forced behind a cut may be lost with the cut. */
  FORGET_TO_FORCE_A_CUT("P6", DiskBreaks.CutNotForced::new),
  /** B3: a node sets its corrupt files aside although it has found no peer that serves. */
  REPAIR_WITHOUT_A_SERVING_PEER("B3"),
  /** P9: a restarted node reports a journal that is not forced. */
  FORGET_TO_FORCE_WHAT_WAS_FOUND("P9"),
  /** P8 a: a snapshot is taken of records that are not forced, and the journal is pruned. */
  FORGET_TO_FORCE_BEFORE_A_SNAPSHOT("P8a"),
  /** I4: rules are raised that a member cannot apply. */
  RAISE_RULES_AHEAD_OF_A_MEMBER("I4", atNodes(NodeBreaks::ofNewestBuild)),
  /** I4: rules are raised while a node is away, which may come back with the build that it had. */
  RAISE_RULES_WHILE_A_NODE_IS_AWAY("I4"),
  /** I4: the wire's version rises though the last watchdog has never had the newer build. */
  RAISE_THE_WIRE_WITHOUT_A_WATCHDOG("I4"),
  /** I4: a build is let in that does not speak the pair's version of the wire. */
  LET_IN_A_BUILD_THAT_IS_TOO_NEW("I4", atWatchdogs(WatchdogBreaks::ofAnyBuild)),
  /** W4: a watchdog that takes over does not ask which version of the wire the nodes keep. */
  FORGET_THE_WIRE_AT_A_TAKEOVER("W4", atWatchdogs(WatchdogBreaks::keepingFirstWire)),
  /** P1: the watchdog tells a view that its register may still lose. */
  TELL_A_VIEW_BEFORE_IT_IS_FORCED("P1"),
  /** I1: any directory passes for the one that served. */
  TAKE_ANY_DIRECTORY_FOR_THE_ONE_THAT_SERVED("I1"),
  /** I2: an earlier copy of the directory passes for what served. */
  FORGET_WHAT_A_DIRECTORY_HAD("I2"),
  /** I3: a node listens to the watchdog of another pair. */
  LISTEN_TO_ANOTHER_PAIR("I3", atNodes(NodeBreaks::ofThisCluster)),
  /** I6: what one client asks for stops every node. */
  STOP_AT_A_LONG_ANSWER("I6"),
  /** I5: a command that was left in a start script acts again. */
  CARRY_A_DECISION_OUT_AGAIN("I5"),
  /** I7: the last primary goes on alone though its host has lost its power. */
  FORGET_THAT_A_HOST_LOST_ITS_POWER("I7"),
  /** I8: a watchdog decides with a copy of the register. */
  TAKE_A_COPY_FOR_THE_REGISTER("I8"),
  /** P7: the register lists all nodes but one that may hold answers. */
  LEAVE_OUT_A_NODE_THAT_IS_NEEDED("P7"),
  /** W1: two watchdogs that have not heard of each other decide with the same number. */
  DRAW_THE_SAME_NUMBER_TWICE("W1"),
  /** W2: a node that has died does not know any more which watchdog it promised to follow. */
  FORGET_A_PROMISE("W2"),
  /** W3: a watchdog decides though a member may go on under the one before it. */
  TAKE_OVER_WITHOUT_ALL_MEMBERS("W3", atWatchdogs(WatchdogBreaks::asIfAlone)),
  /** W3: nobody knows any more whom a primary that has died wanted to be admitted. */
  FORGET_WHO_IS_BEING_ADMITTED("W3", IsolatedPrimary.ForgettingTheNewcomer::new),
  /** W4: a node answers alone under a view that a loss of power takes from its disk. */
  FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS("W4"),
  /** P12: an observer says what it holds, as a newcomer does. */
  COUNT_ON_AN_OBSERVER("P12", NodeBreaks.ObserverSaysWhatItHolds::new),
  /** O4: a snapshot counts, and what its state has said may be lost with the host's power. */
  FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT("O4"),
  /** O1: two outputs of a stream have the same number. */
  GIVE_AN_OUTPUTS_NUMBER_TWICE("O1", fromNodes(NodeBreaks::numberedTwice)),
  /** O3: a follower takes what each node sends. */
  TAKE_AN_OUTPUT_OF_EACH_NODE("O3"),
  /** O9: what another component says is followed from another place than where the state is. */
  LEAVE_AN_OUTPUT_OF_A_LINK_OUT("O9"),
  /** Linearizable reads: a question is answered without a place in the order of operations. */
  ANSWER_A_QUESTION_FROM_THE_STATE_AT_HAND("linearizable reads", atNodes(NodeBreaks::unsequenced)),
  /** True time: a record's time is that of the primary's host, whatever the others' clocks show. */
  BELIEVE_ONE_CLOCK("true time", atNodes(NodeBreaks::withOwnClock)),
  /** C2: a session name is opened whichever generation the request names. */
  SKIP_THE_GENERATION_CHECK("C2", atNodes(NodeBreaks::ofCurrentGeneration)),
  /** L1: the watchdog keeps a member that sends heartbeats but makes no progress. */
  TRUST_HEARTBEATS_WITHOUT_PROGRESS("L1"),
  /** L4: the hot standby relays nothing for a client that cannot reach the primary. */
  RELAY_NOTHING("L4", atNodes(NodeBreaks::withoutRelay)),
  /** L3: a standby watchdog keeps every promise, and overflows the frame of its first view. */
  KEEP_EVERY_PROMISE("L3", WatchdogBreaks.KeepEveryPromise::new),
  /** L3: the session of a client that has crashed stays for ever. */
  NEVER_EXPIRE_SESSIONS("L3"),
  /** Exactly once: an operation that is offered again gets no answer. */
  FORGET_THE_REPLY_CACHE("exactly once", fromNodes(NodeBreaks::withoutRepeats));

  private final String rule;
  private final Supplier<Sabotage> sabotage;

  /** A bug that a simulated part injects itself, see {@link Sabotage#breaks}. */
  Break(String rule) {
    this(rule, null);
  }

  Break(String rule, Supplier<Sabotage> sabotage) {
    this.rule = rule;
    this.sabotage = sabotage;
  }

  /**
   * The rule that it breaks.
   *
   * @return name of the rule in the design contract.
   */
  public String rule() {
    return rule;
  }

  Sabotage newSabotage() {
    return sabotage == null ? new LeftOut(this) : sabotage.get();
  }

  private record LeftOut(Break what) implements Sabotage {
    @Override
    public boolean breaks(Break rule) {
      return rule == what;
    }
  }

  /** Edits each frame that reaches a node. */
  private static Supplier<Sabotage> atNodes(BiFunction<SimNode, Frame, Frame> edit) {
    return () ->
        new Sabotage() {
          @Override
          public Frame arriving(SimNode node, Frame frame) {
            return edit.apply(node, frame);
          }
        };
  }

  /** Edits each frame that a node sends. */
  private static Supplier<Sabotage> fromNodes(BiFunction<SimNode, Frame, Frame> edit) {
    return () ->
        new Sabotage() {
          @Override
          public Frame leaving(SimNode node, Frame frame) {
            return edit.apply(node, frame);
          }
        };
  }

  /** Edits each frame that reaches a watchdog. */
  private static Supplier<Sabotage> atWatchdogs(BiFunction<SimWatchdog, Frame, Frame> edit) {
    return () ->
        new Sabotage() {
          @Override
          public Frame arriving(SimWatchdog watchdog, Frame frame) {
            return edit.apply(watchdog, frame);
          }
        };
  }
}
