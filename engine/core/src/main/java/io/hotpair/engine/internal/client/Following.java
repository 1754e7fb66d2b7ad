package io.hotpair.engine.internal.client;

import io.hotpair.engine.kernel.outputs.OutputInbox;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.ClientTransport;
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
  private final OutputInbox inbox;
  private final long startedNs;
  private boolean isReportDue = true;
  private long nextReportNs;

  /**
   * Creates a subscription that starts after the output with the given number and epoch. Nothing is
   * sent before the first call to {@link #onTime}.
   *
   * @param startedNs decides between two subscribers of one owner: the later one is served.
   * @param stream the name of a public stream, or empty for the owner's stream.
   * @param clusterName the cluster to subscribe to, or empty for any cluster.
   */
  public Following(
      long followerId,
      long startedNs,
      long owner,
      String stream,
      String clusterName,
      long number,
      long epoch,
      OutputMerge.Taker taker,
      ClientTransport transport) {
    this.followerId = followerId;
    this.startedNs = startedNs;
    this.owner = owner;
    this.stream = stream;
    this.clusterName = clusterName;
    this.transport = transport;
    merge = new OutputMerge(number, epoch, taker);
    inbox = new OutputInbox(merge);
  }

  /** Returns whether a status is addressed to a subscriber. */
  public static boolean isAbout(AnswerStatus status) {
    return switch (status) {
      case OUTPUT, OUTPUT_PACK, OUTPUTS_UP_TO, OUTPUTS_GONE, OUTPUTS_REFUSED -> true;
      default -> false;
    };
  }

  /**
   * Handles a frame that a node has sent to this subscriber. A frame may hold many outputs, so call
   * {@link #deliver} until {@link #hasUndelivered} is false before passing the next frame.
   */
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
      case OUTPUT -> inbox.onRecord(nodeId, payload, offset, length, nowNs);
      case OUTPUT_PACK -> inbox.onPack(nodeId, payload, offset, length);
      case OUTPUTS_UP_TO -> merge.onUpTo(nodeId, number, nowNs);
      case OUTPUTS_GONE -> merge.onGone(nodeId, number, nowNs);
      default -> merge.onRefused(payload.getStringWithoutLengthUtf8(offset, length));
    }
    isReportDue |= merge.ask() != ask;
  }

  /** Returns whether the last frame has outputs that {@link #deliver} has not handled yet. */
  public boolean hasUndelivered() {
    return !inbox.isEmpty();
  }

  /** Handles up to {@code limit} outputs of the last frame, and returns how many. */
  public int deliver(int limit, long nowNs) {
    return inbox.deliver(limit, nowNs);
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
    inbox.clear();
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
