package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.watchdog.registration.Registrar;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the primary after all members have died (P9). The last primary may restart alone if its
 * host has not rebooted (I7), and nothing shows that it has lost writes (J4). Otherwise all members
 * must restart in their original directories (I1). The member with the most advanced journal then
 * becomes primary, provided that it has every record that is known to be committed (I2).
 *
 * <p>Before comparing journals, the watchdog issues a roll call: a view with the same members and a
 * new version. Only heartbeats with that version are compared, because an older heartbeat may not
 * show where the journal really ends.
 */
public final class ColdStart {
  private final NodeTable nodes;
  private final RestartCheck restartCheck;
  private final Registrar registrar;
  private final RestartEpoch epoch;

  public ColdStart(
      NodeTable nodes, RestartCheck restartCheck, Registrar registrar, RestartEpoch epoch) {
    this.nodes = nodes;
    this.restartCheck = restartCheck;
    this.registrar = registrar;
    this.epoch = epoch;
  }

  /**
   * Evaluates a view whose members are all dead.
   *
   * @param former members of earlier views that may still be needed
   * @param isRollCalled whether the view was granted after the last member died
   */
  Verdict judge(View view, List<Member> former, boolean isRollCalled, long nowNs) {
    assert view.version() > 0 : "a cold start follows an earlier view";
    NodeWatch last = nodes.get(view.primaryId());
    if (nodes.isEveryoneHeard()
        && last.isAlive(last.report().incarnation(), nowNs)
        && hasAllCommitted(view, last)) {
      // The primary appends each record before any other node can (P4).
      return start(view, last, Verdict.Loss.NONE_AS_THE_PRIMARY_RESUMES);
    }
    List<Member> missing = new ArrayList<>();
    for (Member member : view.members()) {
      if (!restartCheck.isBack(member, nodeOf(member))) {
        missing.add(member);
      }
    }
    for (Member member : former) {
      boolean hasSurvived = nodeOf(member).report().incarnation() == member.incarnation();
      if (!hasSurvived && !restartCheck.isBack(member, nodeOf(member))) {
        missing.add(member);
      }
    }
    if (!missing.isEmpty()) {
      List<AwaitedNode> awaited = registrar.awaited(missing, nowNs);
      return new Verdict.Block(
          Blocker.of(new Reason.MembersMissing(AwaitedNode.ids(awaited)), awaited));
    }
    List<Member> needed = Stream.concat(view.members().stream(), former.stream()).toList();
    List<Member> silent = needed.stream().filter(each -> nodeOf(each).isSuspected()).toList();
    if (!silent.isEmpty()) {
      List<AwaitedNode> awaited = registrar.awaited(silent, nowNs);
      return new Verdict.Block(
          Blocker.of(new Reason.NodesUnresponsive(AwaitedNode.ids(awaited)), awaited));
    }
    return isRollCalled ? startFromMostAdvanced(view, needed, nowNs) : NextView.rollCall(view);
  }

  private Verdict startFromMostAdvanced(View view, List<Member> needed, long nowNs) {
    assert needed.containsAll(view.members()) : "a cold start compares every member's journal";
    List<Member> late =
        needed.stream().filter(each -> nodeOf(each).report().version() != view.version()).toList();
    if (!late.isEmpty()) {
      return new Verdict.Pending(late);
    }
    Member best = needed.get(0);
    for (Member member : needed) {
      if (isBetter(nodeOf(member), nodeOf(best))) {
        best = member;
      }
    }
    NodeWatch chosen = nodeOf(best);
    // It may have died while all nodes were silent, when the failure detector suspects none.
    if (!chosen.isAlive(chosen.report().incarnation(), nowNs)) {
      return new Verdict.Pending(List.of(best));
    }
    Reason loss = restartCheck.findLoss(chosen, needed.stream().map(this::nodeOf).toList());
    if (loss == null && view.members().contains(best)) {
      loss = restartCheck.findOldCopy(best, nodes);
    }
    if (loss == null) {
      loss = restartCheck.findLossAgainstInactive(chosen, nodes);
    }
    if (loss != null) {
      return new Verdict.Block(Blocker.of(loss));
    }
    Verdict.Loss possible = possibleLoss(view, chosen);
    List<Member> unheard = possible == Verdict.Loss.POSSIBLE ? unheardInactiveNodes() : List.of();
    return unheard.isEmpty() ? start(view, chosen, possible) : new Verdict.Pending(unheard);
  }

  /**
   * Every commit has waited for every member, and no member's journal is ahead of the chosen one
   * (H2).
   */
  private Verdict.Loss possibleLoss(View view, NodeWatch chosen) {
    if (hasAllCommitted(view, chosen)) {
      return chosen.nodeId() == view.primaryId()
          ? Verdict.Loss.NONE_AS_THE_PRIMARY_RESUMES
          : Verdict.Loss.NONE;
    }
    boolean isAnyComplete =
        view.members().stream().anyMatch(member -> restartCheck.isComplete(member, nodes));
    return isAnyComplete ? Verdict.Loss.NONE : Verdict.Loss.POSSIBLE;
  }

  /**
   * Just after the watchdog's start, the heartbeats that prove a loss may still be on their way.
   */
  private List<Member> unheardInactiveNodes() {
    return Stream.of(nodes.all())
        .filter(node -> node.isInactive() && !node.isHeard() && !node.isSuspected())
        .map(node -> new Member(node.nodeId(), 0))
        .toList();
  }

  /** Of two equal journals, an old copy must not be chosen, because it would block the start. */
  private boolean isBetter(NodeWatch node, NodeWatch other) {
    return FailoverRule.isAhead(node, other)
        || (!FailoverRule.isAhead(other, node)
            && restartCheck.findLoss(other, List.of()) != null
            && restartCheck.findLoss(node, List.of()) == null);
  }

  private Verdict start(View view, NodeWatch node, Verdict.Loss loss) {
    assert node.isHeard() : "only a node that has reported can start";
    Member primary = new Member(node.nodeId(), node.report().incarnation());
    return NextView.coldStart(view, epoch.after(view), primary, loss);
  }

  /**
   * Returns whether the chosen node provably has every committed record (R3). A longer journal in
   * the last epoch reveals lost writes (P4, J4), whereas one in an earlier epoch only has an
   * uncommitted end.
   */
  private boolean hasAllCommitted(View view, NodeWatch chosen) {
    Member last = new Member(view.primaryId(), view.incarnationOf(view.primaryId()));
    return restartCheck.hasLostNothing(last, nodes)
        && Stream.of(nodes.all())
            .noneMatch(other ->
                other.report().lastEpoch() == view.epoch() && FailoverRule.isAhead(other, chosen));
  }

  private NodeWatch nodeOf(Member member) {
    return nodes.get(member.nodeId());
  }
}
