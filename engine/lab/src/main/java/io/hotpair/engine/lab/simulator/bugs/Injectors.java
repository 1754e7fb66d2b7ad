package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Creates the {@link BugInjector} of each injected bug. */
public final class Injectors {
  private Injectors() {}

  public static BugInjector of(InjectedBug bug) {
    return switch (bug) {
      case APPLY_BEFORE_COMMIT -> atNodes(NodeBugs::holdingAll);
      case SEND_BEFORE_JOURNALING -> new DiskBugs.SendBeforeJournaling();
      case ACCEPT_AN_OLDER_INCARNATIONS_VIEW -> atNodes(NodeBugs::namingThisIncarnation);
      case ADMIT_BY_TELLING_ONLY_THE_PRIMARY -> atNodes(NodeBugs::bindingNobody);
      case CUT_BY_LENGTH_INSTEAD_OF_BY_EPOCH -> new NodeBugs.CutByLength();
      case ASK_FOR_THE_PREFIX_ONCE -> new NodeBugs.AskForThePrefixOnce();
      case PROMOTE_A_NODE_THAT_IS_NOT_A_MEMBER -> new WatchdogBugs.PromoteOutsider();
      case PROMOTE_THE_INACTIVE_SITE -> new WatchdogBugs.PromoteInactive();
      case SWITCH_WITHOUT_AN_ADMISSION -> new WatchdogBugs.SwitchUnadmitted();
      case ACK_WITHOUT_THE_EPOCH -> atNodes(NodeBugs::inThisEpoch);
      case COUNT_AN_EARLIER_INCARNATIONS_ACKS -> new NodeBugs.HoldsOfEarlierIncarnation();
      case BELIEVE_A_VIEW_ADDRESSED_TO_AN_EARLIER_INCARNATION ->
          atNodes(NodeBugs::toThisIncarnation);
      case COUNT_A_HOLD_BEFORE_IT_IS_ALIGNED -> new NodeBugs.HoldBeforeAligned();
      case GIVE_UP_A_NEWCOMER_AFTER_ASKING_FOR_IT -> new NodeBugs.GiveUpNewcomer();
      case ADMIT_BY_AN_EARLIER_VIEWS_REQUEST -> atWatchdogs(WatchdogBugs::ofThisView);
      case COLD_START_WITHOUT_ALL_MEMBERS -> new WatchdogBugs.ColdStartWithoutAll();
      case IGNORE_A_LONGER_JOURNAL,
          FORGET_WHAT_A_DIRECTORY_HAD,
          FORGET_THAT_A_HOST_LOST_ITS_POWER ->
          new OnlyBootIds(new LeftOut(bug));
      case IGNORE_A_FAILED_WRITE -> new OnlyBootIds(atWatchdogs(WatchdogBugs::withoutFailedWrite));
      case COLD_START_WITHOUT_A_ROLL_CALL -> new WatchdogBugs.NoRollCall();
      case FORGET_TO_FORCE_WHEN_ALONE -> new DiskBugs.NeverForced();
      case FORGET_TO_FORCE_WHAT_IT_HOLDS_WHEN_LEFT_ALONE -> new DiskBugs.HeldNotForced();
      case APPLY_BEFORE_FORCING_WHEN_ALONE -> new DiskBugs.AppliedUnforced();
      case SEND_BEFORE_FORCING_WHEN_ALONE -> new DiskBugs.ForcedLate();
      case COMMIT_BEFORE_THE_PRIMARYS_FSYNC -> atNodes(DiskBugs::aheadOfThePrimarysFsync);
      case OVERLAP_FSYNCS_WITH_A_MAPPED_STANDBY -> new DiskBugs.AllSeemForced();
      case FORGET_TO_FORCE_A_CUT -> new DiskBugs.CutNotForced();
      case RAISE_RULES_AHEAD_OF_A_MEMBER -> atNodes(NodeBugs::ofNewestBuild);
      case LET_IN_A_BUILD_THAT_IS_TOO_NEW -> atWatchdogs(WatchdogBugs::ofAnyBuild);
      case FORGET_THE_WIRE_AT_A_TAKEOVER -> atWatchdogs(WatchdogBugs::keepingFirstWire);
      case LISTEN_TO_ANOTHER_PAIR -> atNodes(NodeBugs::ofThisCluster);
      case TAKE_OVER_WITHOUT_ALL_MEMBERS -> atWatchdogs(WatchdogBugs::asIfAlone);
      case FORGET_WHO_IS_BEING_ADMITTED -> new IsolatedPrimary.ForgettingTheNewcomer();
      case ADMIT_BEFORE_APPLYING -> atNodes(NodeBugs::havingAppliedAll);
      case COUNT_ON_AN_OBSERVER -> new NodeBugs.ObserverSaysWhatItHolds();
      case GIVE_AN_OUTPUTS_NUMBER_TWICE -> fromNodes(NodeBugs::numberedTwice);
      case ANSWER_A_QUESTION_FROM_THE_STATE_AT_HAND -> atNodes(NodeBugs::unsequenced);
      case ANSWER_A_QUERY_BEFORE_THE_NAME_IS_KNOWN -> atNodes(NodeBugs::beforeTheName);
      case REPORT_A_POSITION_BEYOND_THE_STATE -> fromNodes(NodeBugs::beyondTheState);
      case BELIEVE_ONE_CLOCK -> atNodes(NodeBugs::withOwnClock);
      case SKIP_THE_GENERATION_CHECK -> atNodes(NodeBugs::ofCurrentGeneration);
      case RELAY_NOTHING -> atNodes(NodeBugs::withoutRelay);
      case KEEP_EVERY_PROMISE -> new WatchdogBugs.KeepEveryPromise();
      case FORGET_THE_REPLY_CACHE -> fromNodes(NodeBugs::withoutRepeats);
      case LEAVE_AN_OUTPUT_OF_A_LINK_OUT -> atNodes(LinkBugs::oneOutputLater);
      case SUBSCRIBE_A_LINK_WITHOUT_ITS_EPOCH -> atNodes(LinkBugs::withoutEpoch);
      case RELEASE_WHAT_A_LINK_HAS_RECEIVED -> new LinkBugs.ConfirmingWhatIsReceived();
      case IGNORE_THE_EPOCH_OF_A_CONFIRMATION -> atNodes(LinkBugs::confirmingAnyEpoch);
      case CONFIRM_EVERY_LOSS -> inRegisters(stored -> stored.with(stored.loss().confirmed()));
      case ORDER_HISTORIES_BY_BALLOT -> inRegisters(WatchdogBugs::withoutTimeline);
      case ACCEPT_THE_NEW_HOSTS_BOOT -> new OnlyBootIds(inRegisters(WatchdogBugs::withFirstBoots));
      default -> new LeftOut(bug);
    };
  }

  /** Enables a bug that a simulated component injects itself. */
  private record LeftOut(InjectedBug what) implements BugInjector {
    @Override
    public boolean injects(InjectedBug rule) {
      return rule == what;
    }
  }

  /** Also hides longer journals, which would nearly always make up for a wrong boot id (J4). */
  private record OnlyBootIds(BugInjector bug) implements BugInjector {
    @Override
    public boolean injects(InjectedBug rule) {
      return bug.injects(rule);
    }

    @Override
    public ClusterMetadata stored(ClusterMetadata metadata) {
      return bug.stored(metadata);
    }

    @Override
    public Frame arriving(SimWatchdog watchdog, Frame frame) {
      return WatchdogBugs.withoutLongerJournal(watchdog, bug.arriving(watchdog, frame));
    }
  }

  private static BugInjector inRegisters(UnaryOperator<ClusterMetadata> edit) {
    return new BugInjector() {
      @Override
      public ClusterMetadata stored(ClusterMetadata metadata) {
        return edit.apply(metadata);
      }
    };
  }

  private static BugInjector atNodes(BiFunction<SimNode, Frame, Frame> edit) {
    return new BugInjector() {
      @Override
      public Frame arriving(SimNode node, Frame frame) {
        return edit.apply(node, frame);
      }
    };
  }

  /** Edits each frame that a node sends. */
  private static BugInjector fromNodes(BiFunction<SimNode, Frame, Frame> edit) {
    return new BugInjector() {
      @Override
      public Frame leaving(SimNode node, Frame frame) {
        return edit.apply(node, frame);
      }
    };
  }

  /** Edits each frame that reaches a watchdog. */
  private static BugInjector atWatchdogs(BiFunction<SimWatchdog, Frame, Frame> edit) {
    return new BugInjector() {
      @Override
      public Frame arriving(SimWatchdog watchdog, Frame frame) {
        return edit.apply(watchdog, frame);
      }
    };
  }
}
