package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Who begins again after all members of the view have died (P9): the last primary alone, if its
 * host kept its memory (I7), else the most advanced once all are back, each in the directory that
 * served (I1) and with all that it was heard to have (I2).
 *
 * <p>A cold start compares only what nodes report with a version that was granted once all members
 * were known to be gone: nothing older can say where the journals end. And it waits for the most
 * advanced if that one is silent at the moment, also where no time was counted against it ({@code
 * AudibleClock}): if it died meanwhile, it would be primary of nothing.
 */
final class ColdStart {
  private final NodeTable nodes;
  private final RestartCheck restartCheck;
  private final RestartEpoch epoch;

  ColdStart(NodeTable nodes, RestartCheck restartCheck, RestartEpoch epoch) {
    this.nodes = nodes;
    this.restartCheck = restartCheck;
    this.epoch = epoch;
  }

  /**
   * Judges a view whose members are all dead, with the nodes of earlier views that may be needed.
   * The roll is called if what nodes report with this view was said after all had died.
   */
  Verdict judge(View view, List<Member> former, boolean isRollCalled, long nowNs) {
    NodeWatch last = nodes.get(view.primaryId());
    Member primary = new Member(last.nodeId(), view.incarnationOf(last.nodeId()));
    if (nodes.isEveryoneHeard()
        && last.isAlive(last.report().incarnation(), nowNs)
        && restartCheck.hasKeptAll(primary, last)) {
      // It held each record before anybody else could (P4): nobody can know more.
      return start(view, last);
    }
    List<NodeWatch> needed = new ArrayList<>();
    List<Integer> missing = new ArrayList<>();
    String why = "they are members of the last view and may hold answers that no other node has";
    for (Member member : view.members()) {
      NodeWatch node = nodes.get(member.nodeId());
      needed.add(node);
      if (!restartCheck.isBack(member, node)) {
        missing.add(member.nodeId());
        why = node.isGone(member) ? restartCheck.awaited(member, node) : why;
      }
    }
    for (Member member : former) {
      NodeWatch node = nodes.get(member.nodeId());
      needed.add(node);
      boolean isThere = node.report().incarnation() == member.incarnation();
      if (!isThere && !restartCheck.isBack(member, node)) {
        missing.add(member.nodeId());
        why = node.isGone(member) ? restartCheck.awaited(member, node) : why;
      }
    }
    if (!missing.isEmpty()) {
      return Verdict.waitFor(missing, why);
    }
    for (NodeWatch node : needed) {
      if (node.isSuspected()) {
        return Verdict.waitFor(
            List.of(node.nodeId()), "it came back and went silent again before all were back");
      }
    }
    if (!isRollCalled) {
      return NextView.rollCall(view);
    }
    return startFromMostAdvanced(view, needed, nowNs);
  }

  private Verdict startFromMostAdvanced(View view, List<NodeWatch> needed, long nowNs) {
    NodeWatch mostAdvanced = needed.get(0);
    for (NodeWatch node : needed) {
      if (node.report().version() != view.version()) {
        return Verdict.NOT_YET;
      }
      mostAdvanced = Survivors.isAhead(node, mostAdvanced) ? node : mostAdvanced;
    }
    if (!mostAdvanced.isAlive(mostAdvanced.report().incarnation(), nowNs)) {
      return Verdict.NOT_YET;
    }
    String lack = restartCheck.lack(mostAdvanced, needed);
    return lack == null
        ? start(view, mostAdvanced)
        : Verdict.refuse(
            lack
                + ": give back the directory that served, or, if that is gone for good, start the"
                + " watchdog again with --force "
                + mostAdvanced.nodeId()
                + '@'
                + view.version());
  }

  private Verdict start(View view, NodeWatch node) {
    Member primary = new Member(node.nodeId(), node.report().incarnation());
    return NextView.coldStart(view, epoch.after(view), primary);
  }
}
