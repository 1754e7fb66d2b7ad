package io.hotpair.engine.drill;

import io.hotpair.engine.drill.proof.AnswerLog;
import io.hotpair.engine.drill.proof.ClientHistory;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.harness.Site;
import io.hotpair.engine.harness.load.LoadPlan;
import io.hotpair.engine.harness.load.LoadRunner;
import io.hotpair.engine.process.ServiceKind;

/** A drill client, with its operations, its recorded answers and its thread. */
final class DrillClient {
  private final DrillPlan plan;
  private final int index;
  private final AnswerLog answers;
  private final OperationSource source;
  private final LoadRunner load;
  private final Thread thread;

  /**
   * Prepares a client. The first client sends the operations that the plan specifies. Every other
   * client generates operations from its own seed. The plan's rate and count are divided among the
   * clients.
   */
  DrillClient(DrillPlan plan, int index, Site site) {
    this.plan = plan;
    this.index = index;
    int most = Math.toIntExact(plan.mostCount() / plan.clients() + 1);
    answers = new AnswerLog(most);
    source = openSource();
    long count = Math.max(1, plan.count() / plan.clients());
    long rate = Math.max(1, plan.rate() / plan.clients());
    LoadPlan own = LoadPlan.of(count, rate).upTo(Math.max(count, most));
    load = new LoadRunner(site.clientSettings(), source, own, answers);
    thread =
        new Thread(
            () -> {
              site.testbed().enterClient();
              load.run();
            },
            "drill-client-" + index);
  }

  /** Opens a new source that yields this client's operations from the beginning. */
  OperationSource openSource() {
    OperationSource flow =
        FlowSources.open(
            plan.service().flow(),
            index == 0 ? plan.orders() : plan.othersOrders(),
            plan.seed() + index,
            plan.mostCount());
    if (plan.service().flow() != FlowKind.ORDERS) {
      return flow;
    }
    OperationSource orders = FlowSources.owned(flow, plan.accounts());
    return plan.service() == ServiceKind.RISK ? new AllowedOrders(orders, plan.accounts()) : orders;
  }

  /** Returns the operations that the client sent and the answers that it received. */
  ClientHistory history() {
    return new ClientHistory(load.sessionId(), answers, this::openSource, false);
  }

  void start() {
    thread.start();
  }

  /** Stops the client without waiting for outstanding answers. */
  void stop() throws InterruptedException {
    load.stop();
    thread.join();
    source.close();
  }

  LoadRunner load() {
    return load;
  }

  AnswerLog answers() {
    return answers;
  }
}
