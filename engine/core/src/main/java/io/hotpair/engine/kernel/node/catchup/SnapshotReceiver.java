package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.ports.CatchUpOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Fetches the primary's snapshot in chunks, on a replica that is too far behind to catch up from
 * the primary's journal (P8 a). Lost chunks are requested again. Used on the sequencing thread.
 */
final class SnapshotReceiver {
  private static final long WINDOW = 256 << 10;
  private static final long TIMEOUT_NS = 20_000_000;

  private final SnapshotTransfers transfers;
  private final CatchUpOutput output;
  private long askedTo;
  private long askedAtNs;
  private long movedTo;
  private boolean isAsked;

  SnapshotReceiver(SnapshotTransfers transfers, CatchUpOutput output) {
    this.transfers = transfers;
    this.output = output;
  }

  /**
   * Requests the next range of the snapshot, if the previously requested range has arrived or timed
   * out.
   */
  void ask(Member self, View view, long nowNs) {
    if (!transfers.isAcceptingChunks()) {
      return;
    }
    long length = transfers.partialLength();
    if (length != movedTo) {
      movedTo = length;
      askedAtNs = nowNs;
    }
    boolean isWindowFull = isAsked && length >= askedTo;
    if (!isAsked || isWindowFull || nowNs - askedAtNs >= TIMEOUT_NS) {
      isAsked = true;
      askedAtNs = nowNs;
      askedTo = length + WINDOW;
      output.send(
          new PeerMessage.SnapshotRequest(
              self, view.primaryId(), view.epoch(), transfers.partialSequence(), length, askedTo));
    }
  }

  void onChunk(SnapshotChunk chunk) {
    if (chunk.sequence() != transfers.partialSequence() && chunk.offset() == 0) {
      askedTo = WINDOW;
    }
    transfers.onChunk(chunk);
  }
}
