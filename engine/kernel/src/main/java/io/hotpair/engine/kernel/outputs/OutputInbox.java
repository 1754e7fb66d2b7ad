package io.hotpair.engine.kernel.outputs;

import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import org.agrona.DirectBuffer;

/**
 * Passes the outputs in the nodes' messages to a subscriber's {@link OutputMerge}. This class has
 * no network and no clock. Not thread-safe.
 */
public final class OutputInbox {
  private final OutputMerge merge;
  private final OutputPackReader pack = new OutputPackReader();
  private final OutputRecord output = new OutputRecord();
  private int packNodeId;

  public OutputInbox(OutputMerge merge) {
    this.merge = merge;
  }

  /** Delivers the output in a message that holds one record. */
  public void onRecord(int nodeId, DirectBuffer buffer, int offset, int length, long nowNs) {
    if (output.tryWrap(buffer, offset, length)) {
      merge.onOutput(nodeId, output, nowNs);
    }
  }

  /** Keeps a pack for {@link #deliver}. The previous pack must have been delivered. */
  public void onPack(int nodeId, DirectBuffer buffer, int offset, int length) {
    packNodeId = nodeId;
    pack.load(buffer, offset, length); // the outputs of a corrupt pack are requested again
  }

  /** Passes up to {@code limit} outputs of the current pack to the merge, and returns how many. */
  public int deliver(int limit, long nowNs) {
    int count = 0;
    while (count < limit && pack.next()) {
      count++;
      merge.onOutput(packNodeId, pack.output(), nowNs);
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
}
