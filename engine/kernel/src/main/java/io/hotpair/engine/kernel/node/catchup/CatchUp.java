package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.AdoptedView;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.node.pipeline.CycleBudget;
import io.hotpair.engine.kernel.node.ports.CatchUpOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Implements both sides of catch-up. On the primary, it serves requests from standbys. On a joining
 * replica, it fetches a snapshot and the outputs that the snapshot's records produced (O4). Used on
 * the sequencing thread.
 */
public final class CatchUp {

  private final Journal journal;
  private final AdoptedView protocol;
  private final CatchUpOutput output;
  private final BooleanSupplier isTurnOver;
  private final NanoClock clock;
  private final Capacities capacities;
  private final CatchUpHolds holds;
  private final CatchUpServer records;
  private final SnapshotServer snapshots;
  private final SnapshotReceiver receiver;
  private final SnapshotTransfers transfers;

  /** Null if the node has no output log. */
  private CatchUpServer outputs;

  private LongSupplier outputsEnd;

  private volatile long heldFrom = Long.MAX_VALUE;
  private volatile long advancingFrom = Long.MAX_VALUE;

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
      Consumer<String> onUnreadable,
      Capacities capacities) {
    this.capacities = capacities;
    holds = new CatchUpHolds(capacities.get(Capacity.CATCH_UP_HOLD_NS));
    this.journal = journal;
    this.protocol = protocol;
    this.output = output;
    isTurnOver = budget::isOver;
    clock = budget.clock();
    records =
        new CatchUpServer(
            journal,
            protocol,
            protocol::sendable,
            output,
            isTurnOver,
            error -> true,
            onUnreadable,
            capacities);
    snapshots = new SnapshotServer(records, holds, protocol, transfers, output, capacities);
    this.transfers = transfers;
    receiver = new SnapshotReceiver(transfers, protocol, output, capacities);
  }

  /**
   * Makes snapshot transfers include the output log.
   *
   * @param end returns the last output that is known to be of this node's history.
   * @param ofLog the journal in which the output log is stored.
   * @param onUnreadable a callback that receives the reason if an output cannot be read for a
   *     joining replica. That replica's output log then starts after the unreadable output.
   */
  public void withOutputs(LongSupplier end, Journal ofLog, Consumer<String> onUnreadable) {
    outputsEnd = end;
    // A snapshot replaces a record, but nothing replaces an output. So other errors are retried.
    outputs =
        new CatchUpServer(
            ofLog,
            protocol,
            () -> Long.MAX_VALUE, // outputs are committed
            output,
            isTurnOver,
            JournalException::isCorruption,
            onUnreadable,
            capacities);
  }

  /** Sends the data that standbys have requested, as far as flow control allows. */
  public int poll(long nowNs) {
    int work = records.poll(nowNs) + snapshots.poll(nowNs);
    work += outputs == null ? 0 : outputs.poll(nowNs);
    heldFrom = holds.poll(protocol.isAlignedMember(), nowNs);
    advancingFrom = holds.advancingFrom();
    return work;
  }

  /** Handles a heartbeat of a peer. */
  public void onHeartbeat(int nodeId, long work) {
    holds.onHeartbeat(nodeId, work);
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

  /** Like {@link #heldFrom}, for the joins that are making progress. Thread-safe. */
  public long advancingFrom() {
    return advancingFrom;
  }

  /** Returns whether a replica is catching up, other than an inactive node that pulls records. */
  public boolean isServingJoiner() {
    return holds.isAnyJoining();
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
    } else if (message instanceof PeerMessage.OutputsReply reply) {
      receiver.onReply(reply);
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
      return;
    }
    boolean isPulling = protocol.isPulling(request.from());
    if (records.onRequest(request, isPulling)) {
      holds.onRecordsRequest(
          request.from().nodeId(), request.fromSequence(), request.toSequence(), isPulling);
    }
  }

  private void onRequest(PeerMessage.OutputsRequest request) {
    if (!protocol.isSequencing()
        || request.epoch() != protocol.view().epoch()
        || request.toPosition() > outputsEnd.getAsLong()) {
      return; // a new primary may still be restoring its own outputs
    }
    long first = Math.max(outputs.firstFor(request.from()), transfers.firstOutputToSend());
    if (first > request.fromPosition()) {
      int nodeId = protocol.self().nodeId();
      output.send(new PeerMessage.OutputsReply(nodeId, request.from(), request.epoch(), first));
    }
    long from = Math.max(request.fromPosition(), first);
    long to = Math.max(from, request.toPosition());
    outputs.onRequest(
        new PeerMessage.CatchUpRequest(request.from(), request.toId(), request.epoch(), from, to),
        false);
  }

  /**
   * Requests a snapshot from the primary, whose journal no longer has the records that this node
   * needs. Has no effect if this node is a member.
   */
  public void askForSnapshot(long nowNs) {
    if (protocol.isOutside()) {
      receiver.ask(nowNs);
    }
  }

  /** Handles a chunk of the snapshot that the primary is sending to this node. */
  public void onSnapshotPiece(long epoch, SnapshotChunk chunk) {
    if (epoch == protocol.view().epoch() && protocol.isOutside()) {
      receiver.onChunk(epoch, chunk);
    }
  }

  /** Handles a record from the primary's output log. */
  public void onOutput(long epoch, DirectBuffer buffer, int offset, int length) {
    receiver.onOutput(epoch, buffer, offset, length);
  }

  /**
   * Returns the snapshot from the primary once its outputs have arrived too, and null until then.
   */
  public StateSnapshot pollSnapshot() {
    return receiver.poll(clock.nanoTime());
  }

  /** Closes the journal cursors. */
  public void close() {
    records.close();
    if (outputs != null) {
      outputs.close();
    }
  }
}
