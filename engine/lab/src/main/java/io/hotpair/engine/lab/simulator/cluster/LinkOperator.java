package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import io.hotpair.engine.kernel.node.links.LinkPlan;
import io.hotpair.engine.kernel.node.links.LinkResult;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import java.util.Comparator;

/**
 * A simulated operator who resumes a stopped link as its plan suggests (K3). The first moves are
 * slow, so that restarts and failovers meet the stop, the plan and the move. Later moves are
 * prompt, so that the liveness limits measure the clusters and not the operator.
 */
final class LinkOperator {
  private static final String NAME = "operator";
  private static final long SLOW_PAUSE_NS = 150_000_000;
  private static final long PROMPT_PAUSE_NS = 3_000_000;
  private static final int SLOW_MOVES = 3;

  private final SimLink link;
  private final SimRun target;
  private final SimRandom random;
  private long nextNs;
  private int moves;

  /** The process that has the current request, and that request's result. */
  private Node asked;

  private LinkResult result;
  private boolean isConfirming;

  /** A plan that must not count again. */
  private long spentId;

  LinkOperator(SimLink link, SimRandom random) {
    this.link = link;
    this.random = random;
    target = link.target();
  }

  long nextNs() {
    return nextNs;
  }

  void delay(long forNs) {
    nextNs = target.nowNs() + forNs;
  }

  void step() {
    boolean isSlow = moves < SLOW_MOVES && target.faults().isInjecting();
    nextNs = target.nowNs() + random.about(isSlow ? SLOW_PAUSE_NS : PROMPT_PAUSE_NS);
    SimNode primary = findPrimary();
    if (primary == null || (result != null && primary.pipeline() != asked)) {
      result = null;
    } else if (result == null) {
      ask(primary);
    } else if (result.outcome() != LinkResult.Outcome.PENDING) {
      onResult();
    }
  }

  private SimNode findPrimary() {
    return target.processes().stream()
        .filter(node ->
            node.isUp() && node.protocol().isSequencing() && !target.checks().isAbandoned(node))
        .max(Comparator.comparingLong(node -> node.protocol().view().version()))
        .orElse(null);
  }

  private void ask(SimNode primary) {
    if (primary.isLinkStopped()) {
      asked = primary.pipeline();
      link.checks().onPlanRequested();
      isConfirming = spentId != 0 && random.happens(0.2);
      result =
          isConfirming
              ? asked.links().confirm(SimLink.NAME, spentId, LinkFeeds.SUGGESTED)
              : asked.links().plan(SimLink.NAME, LinkFeeds.SUGGESTED);
    }
  }

  private void onResult() {
    LinkResult done = result;
    result = null;
    if (done.outcome() != LinkResult.Outcome.DONE) {
      target.line(NAME, "cannot resume the link: " + done.outcome() + ", " + done.reason());
      return;
    }
    LinkPlan plan = done.plan();
    if (!isConfirming) {
      target.line(NAME, plan.describe());
      link.checks().onPlan(plan);
      isConfirming = true;
      result = asked.links().confirm(SimLink.NAME, plan.id(), LinkFeeds.SUGGESTED);
    } else if (plan.id() == spentId) {
      throw new Violation("decisions-count-once", "plan " + spentId + " moves the link again");
    } else {
      spentId = plan.id();
      moves++;
      target.event(NAME, "has resumed the link after output #", plan.move().number());
    }
  }
}
