package io.hotpair.engine.internal.output;

import io.hotpair.journal.OutputPackReader;
import io.hotpair.journal.OutputPackWriter;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Passes the outputs in the nodes' messages to a subscriber's {@link OutputMerge}, and decides when
 * to acknowledge them. This class has no network and no clock. Not thread-safe.
 */
public final class OutputInbox {
  /** Sends an acknowledgement to all nodes. */
  @FunctionalInterface
  public interface AckSender {
    /**
     * Sends an acknowledgement, and returns false on back pressure. The parameters are those of
     * {@link OutputAcks.Handler#onAck}.
     *
     * @param nodeId the node whose copy of the last output arrived first.
     */
    boolean send(int ask, int nodeId, long after, long number, int checksumSum);
  }

  /** Fewer outputs than this cost less to receive twice than to acknowledge. */
  static final int MANY = 32;

  /** The number of acknowledgements that may be sent during one delay of the second node. */
  private static final int ACKS_PER_DELAY = 3;

  private static final long OLDER_NODE_NS = TimeUnit.SECONDS.toNanos(1);
  private static final int NO_NODE = -1;

  private final OutputMerge merge;
  private final AckSender sender;
  private final long intervalNs;
  private final OutputPackReader pack = new OutputPackReader();
  private final OutputRecord output = new OutputRecord();
  private int packNodeId;
  private boolean hasPacks;
  private boolean hasOlderNode;
  private long olderNodeNs;

  // The previous acknowledgement.
  private int ackAsk;
  private int ackNodeId = NO_NODE;
  private long ackNumber;
  private int ackChecksumSum;
  private long ackNs;

  /**
   * Creates an empty inbox.
   *
   * @param secondCopyDelayNs how long the second node delays its outputs. With 0, nothing is
   *     acknowledged, and so both nodes send at once.
   */
  public OutputInbox(OutputMerge merge, long secondCopyDelayNs, AckSender sender) {
    this.merge = merge;
    this.sender = sender;
    intervalNs = secondCopyDelayNs / ACKS_PER_DELAY;
  }

  /** Delivers the output in a message that holds one record. */
  public void onRecord(int nodeId, DirectBuffer buffer, int offset, int length, long nowNs) {
    if (output.wrap(buffer, offset, length).isValid()) {
      if (length <= OutputPackWriter.MAX_RECORD_LENGTH) {
        // Only a node of wire version 4 does not pack. It would count an ack as a rejected frame.
        hasOlderNode = true;
        olderNodeNs = nowNs;
      }
      merge.onOutput(nodeId, output, nowNs);
    }
  }

  /** Keeps a pack for {@link #deliver}. The previous pack must have been delivered. */
  public void onPack(int nodeId, DirectBuffer buffer, int offset, int length) {
    packNodeId = nodeId;
    hasPacks = true;
    pack.load(buffer, offset, length); // the outputs of a corrupt pack are requested again
  }

  /** Passes up to {@code limit} outputs of the current pack to the merge, and returns how many. */
  public int deliver(int limit, long nowNs) {
    int count = 0;
    while (count < limit && pack.next()) {
      count++;
      merge.onOutput(packNodeId, output.wrap(pack.record(), 0, pack.recordLength()), nowNs);
    }
    return count;
  }

  /** Returns whether the current pack has been delivered. */
  public boolean isEmpty() {
    return !pack.hasNext();
  }

  /** Discards the rest of the current pack. */
  public void clear() {
    pack.clear();
  }

  /** Acknowledges the delivered outputs if that is due. */
  public void acknowledge(long nowNs) {
    if (merge.ask() != ackAsk) {
      // The position may have jumped, and the nodes have forgotten the earlier acknowledgements.
      ackAsk = merge.ask();
      onAcknowledged(NO_NODE, nowNs);
    } else if (isAckDue(nowNs)) {
      int nodeId = merge.firstNodeId();
      int sum = merge.checksumSum() - ackChecksumSum;
      if (sender.send(ackAsk, nodeId, ackNumber, merge.number(), sum)) {
        onAcknowledged(nodeId, nowNs);
      }
    }
  }

  private boolean isAckDue(long nowNs) {
    long count = merge.number() - ackNumber;
    long sinceNs = nowNs - ackNs;
    if (count <= 0 || sinceNs < intervalNs || intervalNs == 0 || !hasPacks) {
      return false;
    }
    return (!hasOlderNode || nowNs - olderNodeNs >= OLDER_NODE_NS)
        && (count >= MANY
            || merge.firstNodeId() != ackNodeId
            || sinceNs >= OutputMerge.FOLLOW_INTERVAL_NS);
  }

  private void onAcknowledged(int nodeId, long nowNs) {
    ackNodeId = nodeId;
    ackNumber = merge.number();
    ackChecksumSum = merge.checksumSum();
    ackNs = nowNs;
  }
}
