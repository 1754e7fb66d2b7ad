package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.AdoptedView;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.node.ports.CatchUpOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.protocol.Member;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends a snapshot in chunks from the primary to a joining replica (P8 a). A replica gets a
 * snapshot if the primary's journal no longer has the next record that the replica needs, or if
 * sending the records would take longer. Only a few chunks are sent per duty cycle, so that the
 * live stream is not delayed. Used on the sequencing thread.
 */
final class SnapshotServer {

  /**
   * The number of failed snapshot requests after which a replica is sent journal records instead.
   * The limit applies only if the snapshot was chosen merely to speed up catch-up. Reaching the
   * limit takes a few seconds, and suggests that the snapshot is corrupt.
   */
  private static final int MAX_FAILED_REQUESTS = 200;

  /**
   * The number of failed snapshot requests after which an unreadable record is tried again, because
   * the read error may have been temporary. That many requests take about a second.
   */
  private static final int FAILED_REQUESTS_PER_RETRY = 50;

  private final CatchUpServer records;
  private final CatchUpHolds holds;
  private final AdoptedView protocol;
  private final SnapshotTransfers snapshotTransfers;
  private final CatchUpOutput output;
  private final UnsafeBuffer chunk;
  private final Limit chunkBytes;
  private final Limit chunksPerCycle;
  private final Limit idleNs;
  private final Transfer[] transfers = new Transfer[NodeIds.MAX];
  private int active;

  private static final class Transfer {
    private Member follower;
    private SnapshotTransfers.Served snapshot;
    private long next;
    private long end;
    private long servedAtNs;
    private long shortcut;
    private int failedRequests;
  }

  SnapshotServer(
      CatchUpServer records,
      CatchUpHolds holds,
      AdoptedView protocol,
      SnapshotTransfers snapshotTransfers,
      CatchUpOutput output,
      Capacities capacities) {
    this.records = records;
    this.holds = holds;
    this.protocol = protocol;
    this.snapshotTransfers = snapshotTransfers;
    this.output = output;
    chunkBytes = capacities.get(Capacity.SNAPSHOT_CHUNK_BYTES);
    chunksPerCycle = capacities.get(Capacity.SNAPSHOT_CHUNKS_PER_CYCLE);
    idleNs = capacities.get(Capacity.SNAPSHOT_IDLE_NS);
    chunk = new UnsafeBuffer(new byte[chunkBytes.intValue()]);
  }

  /**
   * Returns the sequence of the first record to send to a standby that is aligning its journal. If
   * the standby lacks earlier records, it must fetch a snapshot instead of them. A member never
   * gets a snapshot, because commits depend on the member's journal.
   */
  long firstRecordFor(PeerMessage.AlignRequest request) {
    int followerId = request.from().nodeId();
    if (!NodeIds.isValid(followerId)) {
      return records.firstFor(request.from());
    }
    boolean isMember = protocol.view().names(followerId, request.from().incarnation());
    Transfer transfer = transferTo(followerId);
    transfer.shortcut = isMember ? 0 : snapshotTransfers.shortcut(request.lastSequence());
    transfer.failedRequests = 0;
    return firstRecord(transfer, request.from());
  }

  private long firstRecord(Transfer transfer, Member replica) {
    return Math.max(records.firstFor(replica), transfer.shortcut + 1);
  }

  private Transfer transferTo(int followerId) {
    if (transfers[followerId] == null) {
      transfers[followerId] = new Transfer();
    }
    return transfers[followerId];
  }

  /** Handles a request to start or continue a snapshot transfer. */
  void onRequest(PeerMessage.SnapshotRequest request) {
    int followerId = request.from().nodeId();
    boolean isServed =
        NodeIds.isValid(followerId)
            && protocol.isSequencing()
            && request.epoch() == protocol.view().epoch();
    if (!isServed) {
      return;
    }
    long sequence = request.snapshotSequence();
    Transfer transfer = transferTo(followerId);
    long least = firstRecord(transfer, request.from()) - 1;
    SnapshotTransfers.Served snapshot = transfer.snapshot;
    boolean isSame =
        snapshot != null
            && request.from().equals(transfer.follower)
            && snapshot.sequence() == sequence;
    if (!isSame || snapshot.sequence() < least) {
      end(transfer);
      snapshot = snapshotTransfers.served(least, sequence < least ? 0 : sequence);
      if (snapshot == null) {
        onFailedRequest(transfer);
      }
      sendFirstRecord(transfer, request);
      if (snapshot == null) {
        return;
      }
    }
    boolean isRunning = transfer.snapshot != null;
    if (!isRunning) {
      active++;
    }
    transfer.snapshot = snapshot;
    transfer.follower = request.from();
    holds.onSnapshotRequest(followerId, snapshot.sequence());
    long from = snapshot.sequence() == sequence ? Math.min(request.offset(), snapshot.length()) : 0;
    if (from == snapshot.length() && (!isRunning || transfer.next >= transfer.end)) {
      // The replica may have a longer file of this sequence. It learns that only from a chunk.
      from--;
    }
    // A request that follows the current range extends it, even if a request between them was lost.
    if (!isRunning || from < transfer.end) {
      transfer.next = from;
    }
    transfer.end =
        Math.min(snapshot.length(), from + Math.max(0, request.endOffset() - request.offset()));
  }

  private void onFailedRequest(Transfer transfer) {
    transfer.failedRequests++;
    if (transfer.failedRequests > MAX_FAILED_REQUESTS) {
      transfer.shortcut = 0;
    }
    if (transfer.failedRequests % FAILED_REQUESTS_PER_RETRY == 0) {
      records.retryUnreadable();
    }
  }

  /**
   * Sends the sequence of the first available record, because the replica may no longer need a
   * snapshot. The message can be lost, so every request outside a running transfer gets it.
   */
  private void sendFirstRecord(Transfer transfer, PeerMessage.SnapshotRequest request) {
    int nodeId = protocol.self().nodeId();
    long first = firstRecord(transfer, request.from());
    output.send(
        new PeerMessage.AlignReply(
            nodeId, request.from(), request.epoch(), 0, 0, 0, 0, first, SkipRow.ABSENT));
  }

  /** Sends requested chunks, as far as flow control allows. Returns the number of chunks sent. */
  int poll(long nowNs) {
    if (active == 0) {
      return 0;
    }
    int count = 0;
    for (Transfer transfer : transfers) {
      if (transfer != null && transfer.snapshot != null) {
        count += protocol.isSequencing() ? serve(transfer, nowNs) : end(transfer);
      }
    }
    return count;
  }

  private int serve(Transfer transfer, long nowNs) {
    int count = send(transfer);
    if (count > 0 || transfer.servedAtNs == 0) {
      transfer.servedAtNs = nowNs;
    } else if (idleNs.isExceededBy(nowNs - transfer.servedAtNs)) {
      end(transfer);
    }
    return count;
  }

  private int send(Transfer transfer) {
    int count = 0;
    while (transfer.next < transfer.end && !chunksPerCycle.isReachedBy(count)) {
      int wanted = (int) chunkBytes.cap(transfer.end - transfer.next);
      SnapshotTransfers.Served snapshot = transfer.snapshot;
      int length = snapshot.read(transfer.next, chunk, wanted);
      if (length <= 0) {
        return end(transfer);
      }
      boolean isSent =
          output.snapshotPiece(
              transfer.follower,
              protocol.view().epoch(),
              new SnapshotChunk(
                  snapshot.sequence(),
                  snapshot.epoch(),
                  snapshot.length(),
                  transfer.next,
                  new UnsafeBuffer(chunk, 0, length)));
      if (!isSent) {
        break;
      }
      assert transfer.next + length <= snapshot.length() : "a chunk lies within its snapshot";
      transfer.next += length;
      count++;
    }
    return count;
  }

  private int end(Transfer transfer) {
    if (transfer.snapshot != null) {
      assert active > 0 : "each transfer is counted";
      transfer.snapshot.release();
      transfer.snapshot = null;
      transfer.servedAtNs = 0;
      active--;
    }
    return 0;
  }
}
