package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.operator.RulesRequests;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.RuleVersions;
import java.nio.file.Path;

/** Heeds an operator who says that newer rules need not wait for nodes that are gone for good. */
final class RulesWord {
  private final RulesRequests requests;
  private final Node node;
  private final EventLog log;

  RulesWord(Path directory, Node node, EventLog log) {
    requests = new RulesRequests(directory);
    this.node = node;
    this.log = log;
  }

  /** Looks whether anything was said. */
  void look() {
    requests.serve(this::raise, log);
  }

  private String raise(RuleVersions next, long without) {
    if (node.sharedRole().role() != NodeRole.PRIMARY) {
      return "not raised: this node is not the primary; say it on the host of the one that is";
    }
    if (!next.equals(node.applicable())) {
      return "not raised: the rules of this build are " + node.applicable() + ", not " + next;
    }
    node.protocol().peers().giveUp(next, without);
    log.event("rulesWithout", "rules", next, "nodes", Long.toBinaryString(without));
    return "the rules " + next + " need not wait for the nodes that you named";
  }
}
