package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A link's position at the end of the journal: the number and the epoch of its last output, and the
 * source's cluster (K1). The replicated state has the same values, but lags behind. Used on the
 * sequencing thread.
 */
public final class LinkPosition {
  /** What to restore if a record is truncated. Most outputs only add 1, and need no entry. */
  private final Deque<Former> undo = new ArrayDeque<>();

  private final int ringSize;
  private long number;
  private long epoch;
  private long clusterId;
  private long jumps;

  /** The position before the record with the given sequence. */
  private record Former(long sequence, long number, long epoch, long clusterId) {}

  LinkPosition(int ringSize) {
    this.ringSize = ringSize;
  }

  void onJournaled(RingSlot slot) {
    if (slot.kind() == RecordKind.OPERATION) {
      long outputEpoch = LinkSession.epochOf(slot);
      if (RecordNumbers.linkPosition(slot) != number + 1 || outputEpoch != epoch) {
        remember(slot);
      }
      number = RecordNumbers.linkPosition(slot);
      epoch = outputEpoch;
    } else if (slot.kind() == RecordKind.SESSION_NAME
        && !LinkSession.isBindingFinal(clusterId, number)) {
      remember(slot);
      clusterId = NameRequest.decode(slot.buffer(), slot.offset(), slot.length()).holderId();
    } else if (slot.kind() == RecordKind.LINK_MOVE) {
      remember(slot);
      LinkMove move =
          LinkMove.decode(RecordNumbers.linkPosition(slot), slot.buffer(), slot.offset());
      jumpTo(move.number(), move.epoch(), move.clusterId());
    }
  }

  private void remember(RingSlot slot) {
    // Only a record that is still in the ring can be taken back.
    undo.removeIf(former -> former.sequence() <= slot.sequence() - ringSize);
    undo.addLast(new Former(slot.sequence(), number, epoch, clusterId));
  }

  /** Takes a record back. Records must be passed from last to first. */
  void onTruncated(RingSlot slot) {
    if (!undo.isEmpty() && undo.getLast().sequence() == slot.sequence()) {
      Former former = undo.removeLast();
      jumpTo(former.number(), former.epoch(), former.clusterId());
    } else if (slot.kind() == RecordKind.OPERATION) {
      assert number == RecordNumbers.linkPosition(slot)
          : "a link's records are taken back from last to first";
      jumpTo(number - 1, epoch, clusterId);
    }
  }

  void restore(long lastNumber, long lastEpoch, long sourceId) {
    undo.clear();
    jumpTo(lastNumber, lastEpoch, sourceId);
  }

  private void jumpTo(long lastNumber, long lastEpoch, long sourceId) {
    number = lastNumber;
    epoch = lastEpoch;
    clusterId = sourceId;
    jumps++;
  }

  /** Returns the number of the last output, or 0 if there is none. */
  public long number() {
    return number;
  }

  /** Returns the epoch of the last output, or 0 if it is unknown. */
  public long epoch() {
    return epoch;
  }

  /** Returns the id of the source's cluster, or 0 if the link is not bound yet. */
  public long clusterId() {
    return clusterId;
  }

  /** Returns how often a truncation, a snapshot or an operator has set the position. */
  public long jumps() {
    return jumps;
  }
}
