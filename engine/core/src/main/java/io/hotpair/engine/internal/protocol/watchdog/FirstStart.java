package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * Issues the first view of a new register, once every configured node is running (P9). All nodes'
 * journals must be empty. A journal with records belongs to an existing cluster whose register was
 * lost.
 */
final class FirstStart {
  private final NodeTable nodes;

  FirstStart(NodeTable nodes) {
    this.nodes = nodes;
  }

  Verdict judge(long registerId, long nowNs) {
    Reason journal = findJournal();
    if (journal != null) {
      return new Verdict.Block(Blocker.of(journal));
    }
    List<AwaitedNode> missing = new ArrayList<>();
    for (NodeWatch node : nodes.all()) {
      if (!node.isAlive(node.report().incarnation(), nowNs)) {
        missing.add(AwaitedNode.anyProcess(node.nodeId()));
      }
    }
    if (!missing.isEmpty()) {
      return new Verdict.Block(
          Blocker.of(new Reason.FirstStartIncomplete(AwaitedNode.ids(missing)), missing));
    }
    NodeWatch first = nodes.all()[0];
    return NextView.firstStart(
        Ballot.base(registerId), new Member(first.nodeId(), first.report().incarnation()));
  }

  /**
   * Returns the reason to block the first start if a node has reported a non-empty journal. Returns
   * null if all journals are empty.
   */
  Reason findJournal() {
    for (NodeWatch node : nodes.all()) {
      NodeReport report = node.report();
      if (report.held() > 0 || report.lastEpoch() > 0) {
        return new Reason.JournalWithoutRegister(node.nodeId(), report.journal());
      }
    }
    return null;
  }
}
