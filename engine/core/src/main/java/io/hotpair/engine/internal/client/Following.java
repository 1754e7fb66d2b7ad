package io.hotpair.engine.internal.client;

import io.hotpair.engine.internal.output.OutputMerge;
import io.hotpair.engine.internal.output.OutputRecord;
import io.hotpair.transport.ClientTransport;
import io.hotpair.transport.SendResult;
import io.hotpair.transport.sbe.AnswerStatus;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Subscribes to one stream over a client's transport. This class reports the subscriber's position
 * to the nodes and delivers the outputs.
 */
public final class Following {
  private final long followerId;
  private final long owner;
  private final String stream;
  private final String clusterName;
  private final ClientTransport transport;
  private final OutputMerge merge;
  private final OutputRecord record = new OutputRecord();
  private final long startedNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
  private boolean isReportDue = true;
  private long nextReportNs;

  /**
   * Creates a subscription that starts after the output with the given number and epoch. Nothing is
   * sent before the first call to {@link #onTime}.
   *
   * @param stream the name of a public stream, or empty for the owner's stream.
   * @param clusterName the cluster to subscribe to, or empty for any cluster.
   */
  public Following(
      long followerId,
      long owner,
      String stream,
      String clusterName,
      long number,
      long epoch,
      OutputMerge.Taker taker,
      ClientTransport transport) {
    this.followerId = followerId;
    this.owner = owner;
    this.stream = stream;
    this.clusterName = clusterName;
    this.transport = transport;
    merge = new OutputMerge(number, epoch, taker);
  }

  /** Returns whether a status is addressed to a subscriber. */
  public static boolean isAbout(AnswerStatus status) {
    return switch (status) {
      case OUTPUT, OUTPUTS_UP_TO, OUTPUTS_GONE, OUTPUTS_REFUSED -> true;
      default -> false;
    };
  }

  /** Handles a frame that a node has sent to this subscriber. */
  public void onFrame(
      int nodeId,
      AnswerStatus status,
      long number,
      DirectBuffer payload,
      int offset,
      int length,
      long nowNs) {
    int ask = merge.ask();
    switch (status) {
      case OUTPUT -> {
        if (record.wrap(payload, offset, length).isValid()) {
          merge.onOutput(nodeId, record, nowNs);
        }
      }
      case OUTPUTS_UP_TO -> merge.onUpTo(nodeId, number, nowNs);
      case OUTPUTS_GONE -> merge.onGone(nodeId, number, nowNs);
      default -> merge.onRefused(payload.getStringWithoutLengthUtf8(offset, length));
    }
    isReportDue |= merge.ask() != ask;
  }

  /** Reports the subscriber's position to the nodes if a report is due. */
  public void onTime(long nowNs) {
    isReportDue |= merge.onTime(nowNs);
    if (merge.isStopped() || (!isReportDue && nowNs - nextReportNs < 0)) {
      return;
    }
    transport
        .ingress()
        .beginFollow()
        .followerId(followerId)
        .startedNs(startedNs)
        .streamId(owner)
        .number(merge.number())
        .numberEpoch(merge.epoch())
        .ask(merge.ask())
        .responseStreamId(transport.responseStreamId())
        .responseChannel(transport.responseChannel())
        .streamName(stream)
        .clusterName(clusterName);
    isReportDue = transport.ingress().follow() != SendResult.SENT;
    nextReportNs = nowNs + merge.followIntervalNs();
  }

  /** Restarts the subscription after the given output. */
  public void restart(long number, long epoch) {
    merge.restart(number, epoch);
    isReportDue = true;
  }

  /**
   * Returns the {@link OutputMerge} that combines the outputs from all nodes and holds the
   * subscriber's position.
   */
  public OutputMerge merge() {
    return merge;
  }
}
