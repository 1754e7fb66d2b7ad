package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.protocol.watchdog.GrantReason;
import io.hotpair.engine.internal.protocol.watchdog.WireAwaited;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What the watchdog tells operators of nodes that are missing, refused or unknown. One thread. */
final class WatchdogNotices {
  /** More than it takes a node that was dropped wrongly to come back. */
  private static final long RETURN_NS = TimeUnit.SECONDS.toNanos(1);

  private static final String DECISION = "decision";
  private static final String SILENCE = "silence";
  private static final String WIRE = "wire";
  private static final String BUILD = "build";

  private final Notices notices;
  private final Set<Integer> nodeIds;

  WatchdogNotices(Notices notices, Set<Integer> nodeIds, View view) {
    this.notices = notices;
    this.nodeIds = nodeIds;
    onView(view, null);
  }

  /** A node that fails is told soon, one that has yet to come in only if it does not. */
  void onView(View view, GrantReason why) {
    boolean isFailure = why == GrantReason.MEMBER_DROPPED || why == GrantReason.PRIMARY_REPLACED;
    for (int nodeId : nodeIds) {
      String key = "node." + nodeId;
      if (view.version() == 0 || view.incarnationOf(nodeId) != 0) {
        notices.clear(key);
      } else {
        notices.raise(
            key,
            "node "
                + nodeId
                + " takes no part, so the pair has no spare for its next failure; start it, or see"
                + " on its host what keeps it out (standard error, 'hotpair status')",
            isFailure ? RETURN_NS : Notices.SETTLING_NS);
      }
    }
  }

  void onWaiting(List<Integer> missing, String why) {
    notices.raise(
        DECISION,
        "nothing is served before these nodes are heard: "
            + missing
            + ", because "
            + why
            + "; start them, or, if they are gone for good, see 'hotpair watchdog --help'",
        Notices.SETTLING_NS);
  }

  /** While a new pair starts, another watchdog may have it begin yet. */
  void onRefused(String why, boolean isStarting) {
    notices.raise(
        DECISION,
        "nothing is decided until an operator has acted: " + why,
        isStarting ? Notices.SETTLING_NS : 0);
  }

  void onResumed() {
    notices.clear(DECISION);
  }

  void onUnknown(int nodeId) {
    notices.raise(
        "unknown." + nodeId,
        "node "
            + nodeId
            + " is heard, but the register lists only "
            + nodeIds
            + ": start this watchdog anew with settings that list it, if it is new; else its"
            + " hotpair.node.id is wrong, or it belongs to another pair on this network");
  }

  void onAllSilent() {
    notices.raise(
        SILENCE,
        "no node is heard: nobody can be replaced; start them, or see that this host reaches"
            + " theirs",
        Notices.SETTLING_NS);
  }

  void onHeardAgain() {
    notices.clear(SILENCE);
  }

  void onWire(WireAwaited awaited) {
    if (awaited.isWayBackOpen()) {
      notices.raise(WIRE, awaited.text());
    } else {
      notices.clear(WIRE);
    }
  }

  /** The watchdog that decides says what the wire waits for. */
  void onStandingBy() {
    notices.clear(WIRE);
  }

  /**
   * Told also while another watchdog decides, as this one would be no spare. Its own register may
   * be behind, until the nodes have answered. The objection is null if it can decide with its
   * build.
   */
  void onOwnBuild(String objection) {
    if (objection == null) {
      notices.clear(BUILD);
    } else {
      notices.raise(BUILD, "this watchdog cannot take over: " + objection, RETURN_NS);
    }
  }

  void onRegisterMoved() {
    notices.raise("register", "another watchdog writes to this register: end one of the two");
  }
}
