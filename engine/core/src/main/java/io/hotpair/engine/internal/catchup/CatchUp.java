package io.hotpair.engine.internal.catchup;

import io.hotpair.engine.internal.output.OutputSender;
import io.hotpair.engine.internal.protocol.AdoptedView;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.internal.snapshot.StateSnapshot;
import io.hotpair.journal.Journal;
import io.hotpair.journal.RecordFlyweight;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Both ends of a catch-up: what a primary sends to followers that ask, and how a follower gets a
 * snapshot with the outputs that belong to it. Sequencing thread.
 */
public final class CatchUp {
  private final Journal journal;
  private final AdoptedView protocol;
  private final CatchUpOutput output;
  private final BooleanSupplier isTurnOver;
  private final CatchUpServer records;
  private final SnapshotServer snapshots;
  private final SnapshotReceiver receiver;

  /** Null where nobody keeps outputs. */
  private OutputTransfer outputs;

  private volatile long heldFrom = Long.MAX_VALUE;

  /** {@link #poll} sends records until the turn is over. */
  public CatchUp(
      Journal journal,
      SnapshotDepot depot,
      AdoptedView protocol,
      CatchUpOutput output,
      BooleanSupplier isTurnOver) {
    this.journal = journal;
    this.protocol = protocol;
    this.output = output;
    this.isTurnOver = isTurnOver;
    records = new CatchUpServer(journal, protocol, output, isTurnOver);
    snapshots = new SnapshotServer(journal, protocol, depot, output);
    receiver = new SnapshotReceiver(depot, output);
  }

  /** Has the output log go with snapshots (O4); it is null if the service says nothing. */
  public void withOutputs(Journal log, OutputSender sender, NanoClock clock) {
    CatchUpServer server =
        log == null ? null : new CatchUpServer(log, protocol, output, isTurnOver);
    outputs = new OutputTransfer(protocol, output, clock, sender, server);
  }

  /** Sends what followers have asked for, as far as there is room. */
  public int poll(long nowNs) {
    int work = records.poll(nowNs) + snapshots.poll(nowNs);
    work += outputs == null ? 0 : outputs.poll(nowNs);
    heldFrom = Math.min(records.heldFrom(), snapshots.heldFrom());
    return work;
  }

  /**
   * The first record that a follower is still being sent, or {@link Long#MAX_VALUE}. Any thread.
   */
  public long heldFrom() {
    return heldFrom;
  }

  /** The first record that a follower is to be sent; for those before it, it gets a snapshot. */
  public long firstRecordFor(PeerMessage.AlignRequest request) {
    return snapshots.firstRecordFor(request);
  }

  /** A request, or a reply, that is about a catch-up. */
  public void on(PeerMessage message) {
    if (message instanceof PeerMessage.CatchUpRequest request) {
      onRequest(request);
    } else if (message instanceof PeerMessage.SnapshotRequest request) {
      snapshots.onRequest(request);
    } else if (outputs != null && message instanceof PeerMessage.OutputsReply reply) {
      outputs.onReply(reply);
    } else if (outputs != null && message instanceof PeerMessage.OutputsRequest request) {
      outputs.onRequest(request);
    }
  }

  private void onRequest(PeerMessage.CatchUpRequest request) {
    if (request.fromSequence() < journal.firstSequence() && protocol.isSequencing()) {
      // The records were pruned since it was aligned: it has to know.
      int nodeId = protocol.self().nodeId();
      output.send(
          new PeerMessage.AlignReply(
              nodeId, request.from(), request.epoch(), 0, 0, 0, 0, journal.firstSequence()));
    } else {
      records.onRequest(request);
    }
  }

  /** This node's journal cannot be caught up from the primary's; only who is no member asks. */
  public void askForSnapshot(long nowNs) {
    if (protocol.isOutside()) {
      receiver.ask(protocol.self(), protocol.view(), nowNs);
    }
  }

  /** A piece of the primary's snapshot, for this node. */
  public void onSnapshotPiece(long epoch, SnapshotPiece piece) {
    if (epoch == protocol.view().epoch() && protocol.isOutside()) {
      receiver.onPiece(piece);
    }
  }

  /** Whether a record that the primary sends is one of its output log, for {@link #onOutput}. */
  public boolean isOutput(DirectBuffer buffer, int offset, int length) {
    return outputs != null && RecordFlyweight.isOutput(buffer, offset, length);
  }

  /** Takes such a record; false if there is no room now. */
  public boolean onOutput(DirectBuffer buffer, int offset, int length) {
    return outputs.onRecord(buffer, offset, length);
  }

  /** Whether all is here that a snapshot's state has said; if not, more of it is asked for. */
  public boolean hasOutputsOf(StateSnapshot snapshot) {
    return outputs == null || outputs.isLevel(snapshot.outputs());
  }

  /** The snapshot is about to count: its outputs are forced first. */
  public void forceOutputs() {
    if (outputs != null) {
      outputs.end();
    }
  }

  /** Closes its cursors. */
  public void close() {
    records.close();
    if (outputs != null) {
      outputs.close();
    }
  }
}
