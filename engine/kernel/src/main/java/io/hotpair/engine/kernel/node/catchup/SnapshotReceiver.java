package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.AdoptedView;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.ports.CatchUpOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.protocol.View;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the primary's snapshot and then its outputs, on a replica that is too far behind to catch
 * up from the primary's journal (P8 a). Whatever is lost is requested again. Used on the sequencing
 * thread.
 */
final class SnapshotReceiver {
  private static final long FIRST_OUTPUT_INTERVAL_NS = 100_000_000;

  /** The length of a typical output on the catch-up stream, with a margin. */
  private static final long OUTPUT_BYTES = 384;

  private final SnapshotTransfers transfers;
  private final AdoptedView protocol;
  private final CatchUpOutput output;
  private final Limit leastBytes;
  private final Limit leastOutputs;

  /** Null unless a snapshot is being fetched. */
  private TransferWindow window;

  /** Null unless outputs are being fetched. */
  private TransferWindow outputsWindow;

  /** The epoch of the primary that has sent the latest chunk. */
  private long sourceEpoch;

  private long askedForFirstNs;

  SnapshotReceiver(
      SnapshotTransfers transfers,
      AdoptedView protocol,
      CatchUpOutput output,
      Capacities capacities) {
    this.transfers = transfers;
    this.protocol = protocol;
    this.output = output;
    leastBytes = capacities.get(Capacity.SNAPSHOT_WINDOW_BYTES);
    leastOutputs = capacities.get(Capacity.OUTPUT_WINDOW);
  }

  /** Requests the next range of the snapshot, if that is due. */
  void ask(long nowNs) {
    if (!transfers.isAcceptingChunks()) {
      window = null;
      return;
    }
    if (window == null) {
      // The rest is for headers, and for data that this node has read but not yet reported.
      window = new TransferWindow(leastBytes.value(), output.transferWindow() * 2 / 3);
    }
    if (window.isDue(transfers.partialLength(), nowNs)) {
      if (window.from() >= leastBytes.value()) {
        leastBytes.onReached();
      }
      View view = protocol.view();
      output.send(
          new PeerMessage.SnapshotRequest(
              protocol.self(),
              view.primaryId(),
              view.epoch(),
              transfers.partialSequence(),
              window.from(),
              window.to()));
    }
  }

  void onChunk(long epoch, SnapshotChunk chunk) {
    if (window != null) {
      window.onData();
    }
    if (transfers.isAcceptingChunks()) {
      sourceEpoch = epoch;
      outputsWindow = null;
      transfers.onChunk(chunk);
    }
  }

  void onOutput(long epoch, DirectBuffer buffer, int offset, int length) {
    CopiedOutputs copy = outputsFrom(epoch);
    if (copy != null && transfers.hasSpaceForOutputs()) {
      copy.onOutput(buffer, offset, length);
    }
  }

  void onReply(PeerMessage.OutputsReply reply) {
    CopiedOutputs copy = outputsFrom(reply.epoch());
    if (copy != null) {
      copy.onFirstAvailable(reply.firstPosition());
    }
  }

  /** Returns the copy to which a message of the given epoch belongs, or null. */
  private @Nullable CopiedOutputs outputsFrom(long epoch) {
    return epoch == sourceEpoch ? transfers.copiedOutputs() : null;
  }

  /** Returns the received snapshot once its outputs have arrived too. Requests them until then. */
  @Nullable StateSnapshot poll(long nowNs) {
    StateSnapshot snapshot = transfers.received();
    if (snapshot == null) {
      return null;
    }
    if (sourceEpoch != protocol.view().epoch()) {
      transfers.reopen(); // after a forced promotion, the new primary has another history
      return null;
    }
    CopiedOutputs copy = transfers.copiedOutputs();
    if (!transfers.hasSpaceForOutputs()) {
      askForFirstOutput(copy, nowNs);
      return null;
    }
    if (copy == null || copy.tryComplete()) {
      return snapshot;
    }
    askForOutputs(copy.position(), snapshot.outputs(), nowNs);
    return null;
  }

  private void askForOutputs(long position, long last, long nowNs) {
    if (outputsWindow == null) {
      outputsWindow =
          new TransferWindow(leastOutputs.value(), output.transferWindow() / OUTPUT_BYTES);
    }
    if (outputsWindow.isDue(position, nowNs) && outputsWindow.from() < last) {
      if (outputsWindow.to() < last) {
        leastOutputs.onReached();
      }
      requestOutputs(outputsWindow.from() + 1, Math.min(last, outputsWindow.to()));
    }
  }

  /** The reply shows whether the node's own outputs are useless, and can make room. */
  private void askForFirstOutput(@Nullable CopiedOutputs copy, long nowNs) {
    if (copy != null && Math.abs(nowNs - askedForFirstNs) >= FIRST_OUTPUT_INTERVAL_NS) {
      askedForFirstNs = nowNs;
      requestOutputs(copy.position() + 1, copy.position() + 1);
    }
  }

  private void requestOutputs(long from, long to) {
    assert from > 0 && from <= to : "a request names at least one output";
    View view = protocol.view();
    output.send(
        new PeerMessage.OutputsRequest(protocol.self(), view.primaryId(), view.epoch(), from, to));
  }
}
