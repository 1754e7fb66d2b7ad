package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.drill.proof.ClientHistory;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.process.loading.ServiceKind;
import java.util.List;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/** A drill client, with its operations, its recorded answers and its thread. */
final class DrillClient {
  private final DrillPlan plan;
  private final int index;
  private final AnswerLog answers;
  private final OperationSource source;
  private final LoadRunner load;
  private final Thread thread;
  private final int mostCount;
  private final DrillWarmUp warmUp;
  private volatile Pace pace;

  /** The number of operations in this client's earlier loads. Only the load thread writes it. */
  private long sentBefore;

  /** Prepares a client that does not warm up. */
  DrillClient(DrillPlan plan, int index, Site site) {
    this(plan, index, site, null);
  }

  /**
   * Prepares a client. The first client sends the operations that the plan specifies. Every other
   * client generates operations from its own seed. The plan's rate and count are divided among the
   * clients.
   *
   * @param warmUp the warm-up that this client runs before its load, or null
   */
  DrillClient(DrillPlan plan, int index, Site site, DrillWarmUp warmUp) {
    this.plan = plan;
    this.index = index;
    this.warmUp = warmUp;
    pace = warmUp == null ? Pace.of(plan) : null;
    mostCount = Math.toIntExact(plan.mostCount() / plan.clients() + 1);
    answers = new AnswerLog(Math.toIntExact(mostCount + (warmUp == null ? 0 : warmUp.mostCount())));
    source = FlowSources.ordered(openSource(), plan.isOrderStrict());
    if (plan.isOrderStrict()) {
      answers.requireStrictOrder();
    }
    load =
        new LoadRunner(
            settingsOf(site, warmUp != null), source, this::prepareLoad, new Numbering());
    thread =
        new Thread(
            () -> {
              site.testbed().enterClient();
              load.run();
            },
            "drill-client-" + index);
  }

  /** A sleeping client would send late and receive late, and report that as the nodes' latency. */
  private static Settings settingsOf(Site site, boolean isMeasuring) {
    Settings settings = site.clientSettings();
    return isMeasuring && settings.getEnum(Setting.IDLE, IdlePolicy.class) == IdlePolicy.AUTO
        ? settings.with(Setting.IDLE, IdlePolicy.YIELD)
        : settings;
  }

  private LoadPlan prepareLoad(Function<LoadPlan, LoadResult> preliminary) {
    if (warmUp != null) {
      pace =
          warmUp.run(step -> {
            LoadResult result = preliminary.apply(step);
            sentBefore += result.offered();
            return result;
          });
    }
    LoadPlan share = pace.shareOf(plan.clients());
    return share.upTo(Math.max(share.count(), mostCount));
  }

  /** Numbers the operations of the warm-up and of the load consecutively, as the session does. */
  private final class Numbering implements LoadObserver {
    @Override
    public void onSentBy(long number, long sessionId, long clientSequence) {
      answers.onSentBy(number, sessionId, clientSequence);
    }

    @Override
    public void onOffered(long number, long atNs) {
      answers.onOffered(sentBefore + number, atNs);
    }

    @Override
    public void onAnswer(
        long number, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
      answers.onAnswer(sentBefore + number, nodeId, atNs, buffer, offset, length);
    }
  }

  /** Returns whether the warm-up is over, or whether there is none. */
  boolean isWarm() {
    return pace != null;
  }

  /** Returns the pace of the load. It is the planned pace until the warm-up is over. */
  Pace pace() {
    return isWarm() ? pace : Pace.of(plan);
  }

  /** Returns whether the client is sending the load that follows the warm-up. */
  boolean isFlowing() {
    return isWarm() && load.isFlowing();
  }

  /** Returns whether the client is sending the operations whose latency is reported. */
  boolean isMeasuring() {
    return isWarm() && load.isCounting();
  }

  /** Returns the number of the first operation after the warm-up. Call this after the load. */
  long firstOfLoad() {
    return sentBefore + 1;
  }

  /** Returns the intended send time of an operation that followed the warm-up. */
  long intendedNs(long clientSequence) {
    return load.intendedNs(clientSequence - sentBefore);
  }

  /** Judges whether the machine kept up with this client. Call this after the load. */
  Saturation saturation(List<Saturation.Outage> outages) {
    return Saturation.of(
        firstOfLoad() + pace().shareOf(plan.clients()).warmUpCount(),
        isWarm() ? sentBefore + load.offered() : 0,
        this::intendedNs,
        number -> answers.isAnswered(number) ? answers.answeredAtNs(number) : Saturation.UNANSWERED,
        outages);
  }

  /** Opens a new source that yields this client's operations from the beginning. */
  OperationSource openSource() {
    // A user's service may fail on an operation that it does not know.
    boolean needsLarge =
        plan.service().flow() != FlowKind.RECORDED
            && plan.faultKinds().stream().anyMatch(fault -> fault.action() == Fault.Action.MTU);
    return needsLarge
        ? new LargeOperations(openFlow(), plan.settings().getInt(Setting.OPERATION_MAX_LENGTH))
        : openFlow();
  }

  private OperationSource openFlow() {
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

  /** Starts the client at the pace that another client's warm-up has set. */
  void startAt(Pace given) {
    pace = given;
    start();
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
