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
  private static final long LEAST_WINDOW = 256 << 10;

  private final SnapshotTransfers transfers;
  private final CatchUpOutput output;

  /** Null unless a snapshot is being fetched. */
  private TransferWindow window;

  SnapshotReceiver(SnapshotTransfers transfers, CatchUpOutput output) {
    this.transfers = transfers;
    this.output = output;
  }

  /** Requests the next range of the snapshot, if that is due. */
  void ask(Member self, View view, long nowNs) {
    if (!transfers.isAcceptingChunks()) {
      window = null;
      return;
    }
    if (window == null) {
      // The rest is for headers, and for data that this node has read but not yet reported.
      window = new TransferWindow(LEAST_WINDOW, output.transferWindow() * 2 / 3);
    }
    if (window.isDue(transfers.partialLength(), nowNs)) {
      output.send(
          new PeerMessage.SnapshotRequest(
              self,
              view.primaryId(),
              view.epoch(),
              transfers.partialSequence(),
              window.from(),
              window.to()));
    }
  }

  void onChunk(SnapshotChunk chunk) {
    if (window != null) {
      window.onData();
    }
    transfers.onChunk(chunk);
  }
}
