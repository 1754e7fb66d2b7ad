package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Issues the first view of a new register, once every node of the active site is running (P9, X1).
 * All nodes' journals must be empty. A journal with records belongs to an existing cluster whose
 * register was lost.
 */
public final class FirstStart {
  private final NodeTable nodes;
  private final RestartEpoch epochs;

  public FirstStart(NodeTable nodes, RestartEpoch epochs) {
    this.epochs = epochs;
    this.nodes = nodes;
  }

  public Verdict judge(long registerId, long nowNs) {
    Reason journal = findJournal();
    if (journal != null) {
      return new Verdict.Block(Blocker.of(journal));
    }
    List<NodeWatch> awaited = Stream.of(nodes.all()).filter(node -> !node.isInactive()).toList();
    List<AwaitedNode> missing = new ArrayList<>();
    for (NodeWatch node : awaited) {
      if (!node.isAlive(node.report().incarnation(), nowNs)) {
        missing.add(AwaitedNode.anyProcess(node.nodeId()));
      }
    }
    if (!missing.isEmpty()) {
      return new Verdict.Block(
          Blocker.of(new Reason.FirstStartIncomplete(AwaitedNode.ids(missing)), missing));
    }
    NodeWatch first = awaited.get(0);
    long base = Ballot.base(registerId);
    return NextView.firstStart(
        base, epochs.first(base), new Member(first.nodeId(), first.report().incarnation()));
  }

  /**
   * Returns the reason to block the first start if a node has reported a non-empty journal. Returns
   * null if all journals are empty.
   */
  public Reason findJournal() {
    for (NodeWatch node : nodes.all()) {
      NodeReport report = node.report();
      if (report.held() > 0 || report.lastEpoch() > 0) {
        return new Reason.JournalWithoutRegister(node.nodeId(), report.journal());
      }
    }
    return null;
  }
}
