package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.outputs.OutputInbox;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import java.nio.ByteOrder;

/**
 * Subscribes to one stream of outputs. This class reports the subscriber's position to the nodes
 * and delivers the outputs.
 */
public final class Subscription {
  /**
   * Who subscribes to what.
   *
   * @param startedNs decides between two subscribers of one owner: the later one is served.
   * @param stream the name of a public stream, or empty for the owner's stream.
   */
  public record Request(long subscriberId, long startedNs, long owner, String stream) {}

  private final Request request;
  private final ClusterPort port;
  private final OutputMerge merge;
  private final OutputInbox inbox;

  private boolean isReportDue = true;
  private long nextReportNs;
  private long lossEpoch;

  /**
   * Creates a subscription that starts at the merge's position. Nothing is sent before the first
   * call to {@link #onTime}.
   */
  public Subscription(Request request, OutputMerge merge, ClusterPort port) {
    this.request = request;
    this.merge = merge;
    this.port = port;
    inbox = new OutputInbox(merge);
  }

  long id() {
    return request.subscriberId();
  }

  /**
   * Handles a frame that a node has sent to this subscriber. A frame may hold many outputs, so call
   * {@link #deliver} until {@link #hasUndelivered} is false before passing the next frame.
   */
  public void onReply(Reply reply, long nowNs) {
    assert reply.isForSubscriber(id()) : reply.kind;
    int ask = merge.ask();
    if (reply.kind == Reply.Kind.OUTPUT || reply.kind == Reply.Kind.OUTPUT_PACK) {
      lossEpoch = reply.sequence;
    } else if (reply.kind == Reply.Kind.OUTPUTS_UP_TO) {
      boolean isStated = reply.length >= Long.BYTES;
      lossEpoch = isStated ? reply.buffer.getLong(reply.offset, ByteOrder.LITTLE_ENDIAN) : 0;
    }
    switch (reply.kind) {
      case OUTPUT -> inbox.onRecord(reply.nodeId, reply.buffer, reply.offset, reply.length, nowNs);
      case OUTPUT_PACK -> inbox.onPack(reply.nodeId, reply.buffer, reply.offset, reply.length);
      case OUTPUTS_UP_TO -> merge.onUpTo(reply.nodeId, reply.number, nowNs);
      case OUTPUTS_GONE -> merge.onGone(reply.nodeId, reply.number, nowNs);
      default -> merge.onRefused(reply.number, reply.text());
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
    isReportDue = !port.follow(request, merge);
    nextReportNs = nowNs + merge.followIntervalNs();
  }

  /** Returns the loss epoch of the node that has sent the last frame, or 0 (O11). */
  public long lossEpoch() {
    return lossEpoch;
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
