package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The first view of a new register (P9 over all configured nodes). Every node must have reported an
 * empty journal: a journal that is not empty belongs to a cluster whose register was lost.
 */
final class FirstStart {
  private final NodeTable nodes;

  FirstStart(NodeTable nodes) {
    this.nodes = nodes;
  }

  Verdict judge(long registerId, long nowNs) {
    List<Integer> missing = new ArrayList<>();
    for (NodeWatch node : nodes.all()) {
      NodeReport report = node.report();
      if (report.held() > 0 || report.lastEpoch() > 0) {
        return Verdict.refuse(
            String.format(
                Locale.ROOT,
                "this register is new, but node %d has a journal (last epoch %d, sequence %d):"
                    + " give back the cluster's own register, or, to go on from a node's"
                    + " journal, start the watchdog again with --force NODE@0",
                node.nodeId(),
                report.lastEpoch(),
                report.held()));
      }
      if (!node.isAlive(report.incarnation(), nowNs)) {
        missing.add(node.nodeId());
      }
    }
    if (!missing.isEmpty()) {
      return Verdict.waitFor(missing, "the first start needs every configured node");
    }
    NodeWatch first = nodes.all()[0];
    return NextView.firstStart(
        Ballot.base(registerId), new Member(first.nodeId(), first.report().incarnation()));
  }
}
