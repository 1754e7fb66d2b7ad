package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.client.ClusterPort;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.transport.message.AnswerHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/**
 * The application behind a production {@link Subscription}. It checks each output against the
 * {@link History}. The subscriber stores its position atomically with each output's effect, so it
 * resumes at the same position after a crash.
 */
final class OutputConsumer implements OutputMerge.Taker {

  private final SimRun sim;
  private final String name;
  private final long streamId;

  private long number;
  private long epoch;
  private long madeBy;

  private long stateHash;

  private boolean isRestartDue;
  private boolean knowsOfNoOutputs;
  private Subscription subscription;

  /** The sequence of the state that has answered the latest query, and its last output. */
  private long stateSequence;

  private long stateNumber;

  /**
   * Creates a subscriber.
   *
   * @param streamId the id of the owner whose stream to receive, or a negative value for the
   *     service's public stream.
   */
  OutputConsumer(SimRun sim, String name, long streamId) {
    this.sim = sim;
    this.name = name;
    this.streamId = streamId;
  }

  /** Creates a subscription that resumes at the stored position. */
  Subscription subscribe(long id, ClusterPort port) {
    String stream = streamId < 0 ? SimService.STREAM : "";
    Subscription.Request request = new Subscription.Request(id, sim.nowNs(), streamId, stream);
    subscription =
        new Subscription(request, new OutputMerge(number, epoch, this, sim.capacities()), port);
    return subscription;
  }

  QueryMode queryMode() {
    return streamId < 0
        ? QueryMode.withPosition(SimService.STREAM)
        : QueryMode.withPosition(streamId);
  }

  /**
   * Checks the position in a query's answer (Q2).
   *
   * @param isStartingOver whether to continue from the state, if it is ahead of this subscriber.
   */
  void onState(long sequence, SessionListener.LastOutput last, boolean isStartingOver) {
    stateSequence = sequence;
    stateNumber = last.number();
    for (long each = stateNumber; each <= stateNumber + 1; each++) {
      checkAgainstState(each, sim.history().madeBy(streamId, each));
    }
    if (stateNumber == number && epoch != 0 && last.epoch() != epoch) {
      throw new Violation("state-then-outputs", name + " gets another epoch for output " + number);
    }
    if (isStartingOver && stateNumber > number && !subscription.merge().isStopped()) {
      sim.reach(Situation.SUBSCRIBER_FROM_STATE);
      number = stateNumber;
      epoch = last.epoch();
      subscription.restart(number, epoch);
    }
  }

  /** Gives up the outputs up to a later one, as a caller does that seeks forward. */
  void skipTo(long output) {
    number = output;
    epoch = 0;
    subscription.restart(number, epoch);
  }

  private void checkAgainstState(long output, long record) {
    if (record != 0 && (output <= stateNumber) != (record <= stateSequence)) {
      throw new Violation(
          "state-then-outputs",
          "%s has the state of record %s with output %s, but record %s made output %s"
              .formatted(name, stateSequence, stateNumber, record, output));
    }
  }

  void onHistoryLost() {
    stateSequence = 0;
    stateNumber = 0;

    if (epoch == 0) {
      rewind(); // a position after a gap has no epoch by which a node could check it
    }
  }

  /** Makes the next subscription begin with the first output. */
  private void rewind() {
    number = 0;
    epoch = 0;
    madeBy = 0;
  }

  /** Returns whether the subscription has stopped since the last call. */
  boolean takeRestart() {
    boolean wasDue = isRestartDue;
    isRestartDue = false;
    return wasDue;
  }

  /**
   * Returns whether the last output is of a lost history. The nodes must then stop this subscriber
   * (O6).
   */
  private boolean hasLostOutputs() {
    return madeBy > 0 && !sim.history().hasState(madeBy, stateHash);
  }

  boolean isSettled() {
    return !hasLostOutputs()
        && !isRestartDue
        && knowsOfNoOutputs != sim.parameters().deployment().hasOutputs();
  }

  /** Wraps a handler so that duplicate outputs bypass it, if that bug is injected. */
  AnswerHandler tap(AnswerHandler handler) {
    return (nodeId, status, id, first, sequence, buffer, offset, length) -> {
      if (status == AnswerStatus.OUTPUT_PACK
          && sim.injector().injects(InjectedBug.TAKE_AN_OUTPUT_OF_EACH_NODE)) {
        takeDuplicate(buffer, offset, length);
      }
      handler.onAnswer(nodeId, status, id, first, sequence, buffer, offset, length);
    };
  }

  private void takeDuplicate(DirectBuffer buffer, int offset, int length) {

    OutputPackReader pack = new OutputPackReader();
    pack.load(buffer, offset, length);
    if (pack.next() && pack.output().number() <= number) {
      onOutput(pack.output());
    }
  }

  @Override
  public void onOutput(OutputRecord taken) {
    if (hasLostOutputs() || taken.number() != number + 1 || taken.madeBy() <= madeBy) {
      throw new Violation(
          "outputs-exactly-once",
          name + " takes output " + taken.number() + " behind output " + number);
    }
    long hash = taken.buffer().getLong(taken.offset());
    sim.history().onOutput(name, streamId, taken.number(), taken.madeBy(), hash);
    sim.history()
        .onOutputIn(subscription.lossEpoch(), streamId, taken.number(), taken.madeBy(), hash);
    checkAgainstState(taken.number(), taken.madeBy());
    number = taken.number();
    epoch = taken.epoch();
    madeBy = taken.madeBy();
    stateHash = hash;
  }

  @Override
  public boolean onGone(long from, long to) {
    sim.history().onOutputsMissing(name, streamId, from, to);
    sim.reach(Situation.OUTPUT_GAP);
    if (hasLostOutputs()) {
      return false;
    }
    number = to;
    epoch = 0;
    return true;
  }

  @Override
  public void onStopped(String reason) {
    if (!sim.parameters().deployment().hasOutputs() && reason.contains("has no outputs")) {
      knowsOfNoOutputs = true;
      return;
    }
    boolean isExplained =
        reason.contains(FaultPlan.SHORTAGE)
            || (sim.parameters().has(Fault.OTHER_PAIR) && reason.contains("2 clusters respond"))
            || reason.contains("its limit of 1 subscribers");
    if (hasLostOutputs()) {
      sim.reach(Situation.SUBSCRIBER_OF_LOST_HISTORY);
      rewind();
    } else if (!isExplained) {
      throw new Violation("outputs-exactly-once", name + " is sent nothing more: " + reason);
    }
    isRestartDue = true;
  }

  long streamId() {
    return streamId;
  }

  long number() {
    return number;
  }

  @Override
  public String toString() {
    return "has output " + number + " of stream " + streamId;
  }
}
