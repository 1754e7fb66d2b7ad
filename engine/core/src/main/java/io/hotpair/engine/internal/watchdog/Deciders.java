package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.operator.DecisionRequests.Decider;
import io.hotpair.engine.internal.operator.DecisionRequests.Plan;
import io.hotpair.engine.internal.operator.SwitchRequests;
import io.hotpair.engine.kernel.watchdog.status.AcceptancePlan;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision.Kind;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.PromotionPlan;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs an operator's decisions, such as {@code hotpair promote}, on the watchdog's thread. */
final class Deciders {
  private Deciders() {}

  /** Serves {@code hotpair switch}. */
  static Future<String> onSwitch(OperatorQueue operators, SwitchRequests.Step step, String site) {
    return operators.query((protocol, nowNs) ->
        switch (step) {
          case PLAN -> protocol.sites().plan(site, nowNs);
          case BEGIN -> protocol.sites().switchTo(site, nowNs);
          case ACTIVE -> protocol.sites().settledSite();
        });
  }

  /** Serves {@code hotpair promote}. */
  record Promotions(OperatorQueue operators) implements Decider {
    @Override
    public Future<Plan> plan(long nodes) {
      int nodeId = nodes == 0 ? -1 : Long.numberOfTrailingZeros(nodes);
      return operators.query((protocol, nowNs) -> {
        PromotionPlan plan = protocol.planPromotion(nodeId, nowNs);
        return new Plan(1L << plan.chosen().nodeId(), plan.version(), OperatorTexts.describe(plan));
      });
    }

    @Override
    public Future<String> confirm(long nodes, long version) {
      OperatorDecision decision =
          new OperatorDecision(Kind.FORCE, Long.numberOfTrailingZeros(nodes), version);
      return operators
          .askUntilDone((protocol, nowNs) -> protocol.confirm(decision, nowNs))
          .thenApply(view -> OperatorTexts.done(decision, view));
    }
  }

  /** Serves {@code hotpair promote --keep-history}. */
  record KeptHistories(OperatorQueue operators) implements Decider {
    private static final String UNCONFIRMED =
        "the primary has not stored the decision yet, so it may not hold. Check 'hotpair status', and repeat the command";

    @Override
    public Future<Plan> plan(long nodes) {
      return operators.query((protocol, nowNs) -> {
        String text = protocol.history().plan(nowNs);
        return new Plan(0, protocol.view().version(), text);
      });
    }

    @Override
    public Future<String> confirm(long nodes, long version) {
      return operators
          .query((protocol, nowNs) -> protocol.history().keep(version, nowNs))
          .thenCompose(timeline ->
              operators.askUntilDone(
                  (protocol, nowNs) -> protocol.history().isStored(timeline), UNCONFIRMED))
          .thenApply(OperatorTexts::kept);
    }
  }

  /** Serves {@code hotpair accept}. */
  record Acceptances(OperatorQueue operators) implements Decider {
    @Override
    public Future<Plan> plan(long nodes) {
      return operators.query((protocol, nowNs) -> {
        AcceptancePlan plan = protocol.planAcceptance(Set.copyOf(idsOf(nodes)));
        long moved = plan.nodes().stream().mapToLong(node -> 1L << node.nodeId()).sum();
        return new Plan(moved, plan.version(), OperatorTexts.describe(plan));
      });
    }

    @Override
    public Future<String> confirm(long nodes, long version) {
      List<OperatorDecision> decisions =
          nodes == 0
              ? List.of(new OperatorDecision(Kind.ACCEPT_REGISTER, -1, version))
              : idsOf(nodes).stream()
                  .map(nodeId -> new OperatorDecision(Kind.ACCEPT, nodeId, version))
                  .toList();
      return operators
          .ask((protocol, nowNs) -> {
            protocol.planAcceptance(Set.copyOf(idsOf(nodes))); // Accept all or none.
            decisions.forEach(decision -> protocol.confirm(decision, nowNs));
          })
          .thenApply(view ->
              decisions.stream()
                  .map(decision -> OperatorTexts.done(decision, view))
                  .collect(Collectors.joining("\n")));
    }
  }

  /** Serves {@code hotpair declare-rollback}. */
  record Rollbacks(OperatorQueue operators) implements Decider {
    @Override
    public Future<Plan> plan(long nodes) {
      return operators.query((protocol, nowNs) ->
          new Plan(0, protocol.view().version(), protocol.losses().planRollback(nowNs)));
    }

    @Override
    public Future<String> confirm(long nodes, long version) {
      return operators
          .ask((protocol, nowNs) -> protocol.losses().declareRollback(version, nowNs))
          .thenApply(view ->
              "declared: the service learns of the rollback. Start the nodes, unless they run");
    }
  }

  /** Serves {@code hotpair accept-loss}. */
  record Losses(OperatorQueue operators) implements Decider {
    @Override
    public Future<Plan> plan(long nodes) {
      return operators.query((protocol, nowNs) ->
          new Plan(0, protocol.view().version(), protocol.losses().planConfirmation()));
    }

    @Override
    public Future<String> confirm(long nodes, long version) {
      return operators
          .ask((protocol, nowNs) -> protocol.losses().confirm(version, nowNs))
          .thenApply(view -> "accepted: the loss no longer fails 'hotpair status --check'");
    }
  }

  private static List<Integer> idsOf(long nodes) {
    return IntStream.range(0, Long.SIZE).filter(id -> ((nodes >>> id) & 1) != 0).boxed().toList();
  }
}
