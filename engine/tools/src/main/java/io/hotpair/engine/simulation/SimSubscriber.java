package io.hotpair.engine.simulation;

import io.hotpair.engine.kernel.outputs.OutputInbox;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.outputs.OutputRecord;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.sbe.AnswerStatus;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A simulated subscriber that follows the rules of the production subscriber and checks each output
 * against the {@link History}. The subscriber stores its position atomically with each output's
 * effect, so it resumes at the same position after a crash.
 */
final class SimSubscriber implements OutputMerge.Taker {

  private final SimRun sim;
  private final String name;
  private final long streamId;
  private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
  private final OutputRecord output = new OutputRecord();
  private OutputMerge merge;
  private OutputInbox inbox;
  private long followerId;
  private long startedNs;
  private long number;
  private long epoch;
  private long madeBy;
  private long nextNs;
  private int asked;

  /**
   * Creates a subscriber.
   *
   * @param streamId the id of the owner whose stream to receive, or a negative value for the
   *     service's public stream.
   */
  SimSubscriber(SimRun sim, String name, long streamId) {
    this.sim = sim;
    this.name = name;
    this.streamId = streamId;
  }

  /** Starts the subscription of a new client session. */
  void start(long id) {
    followerId = id;
    startedNs = sim.nowNs();
    merge = new OutputMerge(number, epoch, this);
    inbox = new OutputInbox(merge);
    nextNs = sim.nowNs();
    asked = 0;
  }

  /** Makes the next subscription begin with the first output. */
  void rewind() {
    number = 0;
    epoch = 0;
    madeBy = 0;
  }

  /** Sends the subscriber's position to the nodes if a report is due. */
  void onTime(IngressPublisher ingress, String channel) {
    long nowNs = sim.nowNs();
    merge.onTime(nowNs);
    if (nowNs < nextNs && merge.ask() == asked) {
      return;
    }
    nextNs = nowNs + merge.followIntervalNs();
    asked = merge.ask();
    String streamName = streamId < 0 ? SimService.STREAM : "";
    ingress
        .beginFollow()
        .followerId(followerId)
        .startedNs(startedNs)
        .streamId(streamId)
        .number(number)
        .numberEpoch(epoch)
        .ask(asked)
        .responseStreamId(1)
        .responseChannel(channel)
        .streamName(streamName)
        .clusterName(RunParameters.CLUSTER_NAME);
    ingress.follow();
  }

  void onAnswer(Answer answer) {
    long nowNs = sim.nowNs();
    int nodeId = answer.fromId();
    byte[] bytes = answer.bytes();
    if (answer.status() == AnswerStatus.OUTPUT) {
      frame.wrap(bytes);
      inbox.onRecord(nodeId, frame, 0, bytes.length, nowNs);
    } else if (answer.status() == AnswerStatus.OUTPUT_PACK) {
      frame.wrap(bytes);
      if (sim.injector().injects(InjectedBug.TAKE_AN_OUTPUT_OF_EACH_NODE)) {
        takeDuplicate();
      }
      inbox.onPack(nodeId, frame, 0, bytes.length);
      inbox.deliver(Integer.MAX_VALUE, nowNs);
    } else if (answer.status() == AnswerStatus.OUTPUTS_UP_TO) {
      merge.onUpTo(nodeId, answer.clientSequence(), nowNs);
    } else if (answer.status() == AnswerStatus.OUTPUTS_GONE) {
      merge.onGone(nodeId, answer.clientSequence(), nowNs);
    } else {
      merge.onRefused(new String(bytes, StandardCharsets.UTF_8));
    }
  }

  private void takeDuplicate() {
    OutputPackReader pack = new OutputPackReader();
    pack.load(frame, 0, frame.capacity());
    if (pack.next() && output.wrap(pack.record(), 0, pack.recordLength()).number() <= number) {
      onOutput(output);
    }
  }

  @Override
  public void onOutput(OutputRecord taken) {
    if (taken.number() != number + 1 || taken.madeBy() <= madeBy) {
      throw new Violation(
          "outputs-exactly-once",
          name + " takes output " + taken.number() + " behind output " + number);
    }
    long hash = taken.buffer().getLong(taken.offset());
    sim.history().onOutput(name, streamId, taken.number(), taken.madeBy(), hash);
    number = taken.number();
    epoch = taken.epoch();
    madeBy = taken.madeBy();
  }

  @Override
  public boolean onGone(long from, long to) {
    sim.history().onOutputsMissing(name, streamId, from, to);
    sim.count("reported gaps in outputs");
    number = to;
    epoch = 0;
    return true;
  }

  @Override
  public void onStopped(String reason) {
    throw new Violation("outputs-exactly-once", name + " is sent nothing more: " + reason);
  }

  long streamId() {
    return streamId;
  }

  long number() {
    return number;
  }

  @Override
  public String toString() {
    return "has output " + number + " of stream " + streamId + ", asked " + asked + " times";
  }
}
