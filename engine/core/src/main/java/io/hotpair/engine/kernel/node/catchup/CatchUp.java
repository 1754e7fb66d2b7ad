package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.AdoptedView;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.node.pipeline.CycleBudget;
import io.hotpair.engine.kernel.node.ports.CatchUpOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.outputs.OutputLog;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Implements both sides of catch-up. On the primary, it serves requests from standbys. On a joining
 * replica, it fetches a snapshot and the outputs that the snapshot's records produced (O4). Used on
 * the sequencing thread.
 */
public final class CatchUp {
  private static final long LEAST_OUTPUTS = 1024;

  /** The length of a typical output on the catch-up stream, with a margin. */
  private static final long OUTPUT_BYTES = 384;

  private final Journal journal;
  private final AdoptedView protocol;
  private final CatchUpOutput output;
  private final BooleanSupplier isTurnOver;
  private final NanoClock clock;
  private final CatchUpHolds holds = new CatchUpHolds();
  private final CatchUpServer records;
  private final SnapshotServer snapshots;
  private final SnapshotReceiver receiver;

  /** The node's output log, or null if it has none. In that case, {@link #outputs} is null too. */
  private OutputLog outputLog;

  private CatchUpServer outputs;

  /** Null unless outputs are being fetched. */
  private TransferWindow outputsWindow;

  private volatile long heldFrom = Long.MAX_VALUE;

  /**
   * Creates the catch-up handler of one node.
   *
   * @param budget limits how long {@link #poll} sends in one duty cycle.
   * @param onUnreadable a callback that receives the reason if a record cannot be read for a
   *     joining replica.
   */
  public CatchUp(
      Journal journal,
      SnapshotTransfers transfers,
      AdoptedView protocol,
      CatchUpOutput output,
      CycleBudget budget,
      Consumer<String> onUnreadable) {
    this.journal = journal;
    this.protocol = protocol;
    this.output = output;
    isTurnOver = budget::isOver;
    clock = budget.clock();
    records = new CatchUpServer(journal, protocol, output, isTurnOver, onUnreadable);
    snapshots = new SnapshotServer(records, holds, protocol, transfers, output);
    receiver = new SnapshotReceiver(transfers, output);
  }

  /**
   * Makes snapshot transfers include the output log.
   *
   * @param ofLog the journal in which the output log is stored.
   * @param onUnreadable a callback that receives the reason if an output cannot be read for a
   *     joining replica. That replica's output log then starts after the unreadable output.
   */
  public void withOutputs(OutputLog log, Journal ofLog, Consumer<String> onUnreadable) {
    outputLog = log;
    outputs = new CatchUpServer(ofLog, protocol, output, isTurnOver, onUnreadable);
  }

  /** Sends the data that standbys have requested, as far as flow control allows. */
  public int poll(long nowNs) {
    int work = records.poll(nowNs) + snapshots.poll(nowNs);
    work += outputs == null ? 0 : outputs.poll(nowNs);
    heldFrom = holds.poll(protocol.isSequencing(), nowNs);
    return work;
  }

  /** Handles a heartbeat of a peer. */
  public void onHeartbeat(int nodeId) {
    holds.onHeartbeat(nodeId);
  }

  /** Handles a peer's acknowledgement of the records up to a sequence. */
  public void onAck(int nodeId, long epoch, long sequence) {
    if (heldFrom != Long.MAX_VALUE && epoch == protocol.view().epoch()) {
      holds.onAppended(nodeId, sequence, journal.lastSequence());
    }
  }

  /**
   * Returns the sequence of the first record that a joining replica still needs, or {@link
   * Long#MAX_VALUE} if no replica needs any. Thread-safe.
   */
  public long heldFrom() {
    return heldFrom;
  }

  /**
   * Returns the sequence of the first record that the primary will send to a standby. If the
   * standby lacks earlier records, it must fetch a snapshot instead of them.
   */
  public long firstRecordFor(PeerMessage.AlignRequest request) {
    records.retryUnreadable();
    if (outputs != null) {
      outputs.retryUnreadable();
    }
    return snapshots.firstRecordFor(request);
  }

  /** Handles a catch-up request or reply. */
  public void on(PeerMessage message) {
    if (message instanceof PeerMessage.CatchUpRequest request) {
      onRequest(request);
    } else if (message instanceof PeerMessage.SnapshotRequest request) {
      snapshots.onRequest(request);
    } else if (outputs != null && message instanceof PeerMessage.OutputsReply reply) {
      if (reply.epoch() == protocol.view().epoch()) {
        outputLog.firstCopyPosition(reply.firstPosition());
      }
    } else if (outputs != null && message instanceof PeerMessage.OutputsRequest request) {
      onRequest(request);
    }
  }

  private void onRequest(PeerMessage.CatchUpRequest request) {
    long first = records.firstFor(request.from());
    if (request.fromSequence() < first && protocol.isSequencing()) {
      // The records were pruned after the standby aligned, so send it the new first sequence.
      int nodeId = protocol.self().nodeId();
      output.send(
          new PeerMessage.AlignReply(
              nodeId, request.from(), request.epoch(), 0, 0, 0, 0, first, SkipRow.ABSENT));
    } else if (records.onRequest(request)) {
      holds.onRecordsRequest(request.from().nodeId(), request.fromSequence(), request.toSequence());
    }
  }

  private void onRequest(PeerMessage.OutputsRequest request) {
    long first = outputs.firstFor(request.from());
    if (first > request.fromPosition()) {
      int nodeId = protocol.self().nodeId();
      output.send(new PeerMessage.OutputsReply(nodeId, request.from(), request.epoch(), first));
    }
    long from = Math.max(request.fromPosition(), first);
    long to = Math.max(from, request.toPosition());
    outputs.onRequest(
        new PeerMessage.CatchUpRequest(request.from(), request.toId(), request.epoch(), from, to));
  }

  /**
   * Requests a snapshot from the primary, whose journal no longer has the records that this node
   * needs. Has no effect if this node is a member.
   */
  public void askForSnapshot(long nowNs) {
    if (protocol.isOutside()) {
      receiver.ask(protocol.self(), protocol.view(), nowNs);
    }
  }

  /** Handles a chunk of the snapshot that the primary is sending to this node. */
  public void onSnapshotPiece(long epoch, SnapshotChunk chunk) {
    if (epoch == protocol.view().epoch() && protocol.isOutside()) {
      receiver.onChunk(chunk);
    }
  }

  /** Handles a record from the primary's output log. Returns false if there is no room now. */
  public boolean onOutput(DirectBuffer buffer, int offset, int length) {
    return outputs == null || !protocol.isOutside() || outputLog.offerCopy(buffer, offset, length);
  }

  /**
   * Returns whether this node's output log has all outputs that were published before a snapshot.
   * If outputs are missing, this method also requests them from the primary.
   */
  public boolean hasOutputsOf(StateSnapshot snapshot) {
    long position = snapshot.outputs();
    long held = outputs == null ? position : outputLog.copied(position);
    if (held >= position) {
      outputsWindow = null;
      return true;
    }
    if (outputsWindow == null) {
      outputsWindow = new TransferWindow(LEAST_OUTPUTS, output.transferWindow() / OUTPUT_BYTES);
    }
    if (outputsWindow.isDue(held, clock.nanoTime()) && outputsWindow.from() < position) {
      long to = Math.min(position, outputsWindow.to());
      View view = protocol.view();
      output.send(
          new PeerMessage.OutputsRequest(
              protocol.self(), view.primaryId(), view.epoch(), outputsWindow.from() + 1, to));
    }
    return false;
  }

  /**
   * Fsyncs the outputs that were copied from the primary's output log. Call this before installing
   * a snapshot from the primary.
   */
  public void forceOutputs() {
    if (outputs != null) {
      outputLog.endCopies();
    }
  }

  /** Closes the journal cursors. */
  public void close() {
    records.close();
    if (outputs != null) {
      outputs.close();
    }
  }
}
