package io.hotpair.engine.internal.catchup;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Fetches the primary's snapshot in chunks, on a replica that is too far behind for record catch-up
 * (P8 a). Lost chunks are requested again. Used on the sequencing thread.
 */
final class SnapshotReceiver {
  private static final long WINDOW = 256 << 10;
  private static final long TIMEOUT_NS = 20_000_000;

  private final SnapshotDepot depot;
  private final CatchUpOutput output;
  private long askedTo;
  private long askedAtNs;
  private long movedTo;
  private boolean isAsked;

  SnapshotReceiver(SnapshotDepot depot, CatchUpOutput output) {
    this.depot = depot;
    this.output = output;
  }

  /** Requests the next chunks if the previous window is complete or has timed out. */
  void ask(Member self, View view, long nowNs) {
    if (!depot.isTakingPieces()) {
      return;
    }
    long length = depot.partialLength();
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
              self, view.primaryId(), view.epoch(), depot.partialSequence(), length, askedTo));
    }
  }

  void onPiece(SnapshotPiece piece) {
    if (piece.sequence() != depot.partialSequence() && piece.offset() == 0) {
      askedTo = WINDOW;
    }
    depot.onPiece(piece);
  }
}
