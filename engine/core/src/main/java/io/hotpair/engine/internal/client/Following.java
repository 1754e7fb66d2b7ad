package io.hotpair.engine.internal.client;

import io.hotpair.engine.internal.output.OutputMerge;
import io.hotpair.engine.internal.output.OutputRecord;
import io.hotpair.transport.ClientTransport;
import io.hotpair.transport.SendResult;
import io.hotpair.transport.sbe.AnswerStatus;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** Follows one stream over a client's network: says where it is, and hands outputs over. */
public final class Following {
  private final long followerId;
  private final long owner;
  private final String stream;
  private final String clusterName;
  private final ClientTransport transport;
  private final OutputMerge merge;
  private final OutputRecord record = new OutputRecord();
  private final long startedNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
  private boolean isSayDue = true;
  private long nextSayNs;

  /**
   * Follows a public stream, or with an empty name the owner's, behind the last output that was
   * taken. An empty cluster name means whichever pair there is. Nothing is said before the first
   * {@link #onTime}.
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

  /** Whether a status is about outputs. */
  public static boolean isAbout(AnswerStatus status) {
    return switch (status) {
      case OUTPUT, OUTPUTS_UP_TO, OUTPUTS_GONE, OUTPUTS_REFUSED -> true;
      default -> false;
    };
  }

  /** A node says something about outputs to this follower. */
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
        if (record.wrap(payload, offset, length).isWhole()) {
          merge.onOutput(nodeId, record, nowNs);
        }
      }
      case OUTPUTS_UP_TO -> merge.onUpTo(nodeId, number, nowNs);
      case OUTPUTS_GONE -> merge.onGone(nodeId, number, nowNs);
      default -> merge.onRefused(payload.getStringWithoutLengthUtf8(offset, length));
    }
    isSayDue |= merge.ask() != ask;
  }

  /** Says where it is, if it is time. */
  public void onTime(long nowNs) {
    isSayDue |= merge.onTime(nowNs);
    if (merge.isStopped() || (!isSayDue && nowNs - nextSayNs < 0)) {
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
    isSayDue = transport.ingress().follow() != SendResult.SENT;
    nextSayNs = nowNs + merge.followIntervalNs();
  }

  /** Goes on behind another output. */
  public void restart(long number, long epoch) {
    merge.restart(number, epoch);
    isSayDue = true;
  }

  /** How far it is, to be looked at. */
  public OutputMerge merge() {
    return merge;
  }
}
