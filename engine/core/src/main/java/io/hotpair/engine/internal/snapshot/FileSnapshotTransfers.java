package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.agrona.CloseHelper;

/**
 * A {@link SnapshotTransfers} backed by a node's snapshot directory. The sequencing thread calls
 * the interface methods. A background thread calls {@link #work} for the slow tasks: verifying a
 * snapshot before it is sent, and fsyncing, verifying and restoring a received snapshot.
 */
public final class FileSnapshotTransfers implements SnapshotTransfers, AutoCloseable {

  private final SnapshotStore store;
  private final CatchUpFiles files;
  private final LongUnaryOperator shortcutRecords;
  private final Pacer pacer;
  private final SnapshotEvents events;
  private final IncomingSnapshot incoming;

  /** The snapshot being served, and earlier snapshots that transfers are still reading. */
  private final List<ServedFile> open = new ArrayList<>();

  private volatile long wantedSequence = Long.MIN_VALUE;
  private volatile ServedFile served;

  private volatile Runnable restoring;
  private volatile long firstOutputToSend;
  private boolean isRestoreUnfinished;

  /**
   * Creates an instance, and picks up any partial snapshot that an earlier process received.
   *
   * @param shortcutRecords maps a joining replica's last record to the number of missing records
   *     from which it is sent a snapshot, even though the journal has the records. With 0, the
   *     records are always sent.
   * @param pacer the pacer of the thread that calls {@link #work}
   */
  public FileSnapshotTransfers(
      SnapshotStore store,
      CatchUpFiles files,
      String cluster,
      String service,
      LongUnaryOperator shortcutRecords,
      Pacer pacer,
      SnapshotEvents events) {
    this.store = store;
    this.files = files;
    this.shortcutRecords = shortcutRecords;
    this.pacer = pacer;
    this.events = events;
    incoming =
        new IncomingSnapshot(store, files, file -> file.requireOf(cluster, service), pacer, events);
  }

  @Override
  public long shortcut(long lastSequence) {
    SnapshotStore.Newest newest = store.newest();
    long saved = newest.sequence() - lastSequence;
    long least = shortcutRecords.applyAsLong(lastSequence);
    boolean isShorter =
        least > 0
            && saved >= least
            && newest.isWorth(saved)
            && !store.openProof.isSuspect(newest.sequence());
    return isShorter || lastSequence < baseline().sequence() ? newest.sequence() : 0;
  }

  @Override
  public Baseline baseline() {
    return store.baseline();
  }

  @Override
  public Served served(long leastSequence, long preferredSequence) {
    ServedFile now = served;
    boolean isSuitable = now != null && !now.wasSent() && now.sequence() >= leastSequence;
    boolean isAcquired = isSuitable && now.tryAcquire();
    // The replica gives up its partial file for this one. If its former choice were opened next,
    // each pause in the transfer would make it start over with the other file.
    wantedSequence = isAcquired ? now.sequence() : preferredSequence;
    return isAcquired ? now : null;
  }

  @Override
  public long partialSequence() {
    return incoming.sequence();
  }

  @Override
  public long partialLength() {
    return incoming.length();
  }

  @Override
  public boolean isAcceptingChunks() {
    return incoming.isAcceptingChunks();
  }

  @Override
  public void onChunk(SnapshotChunk chunk) {
    incoming.onChunk(chunk);
  }

  @Override
  public StateSnapshot received() {
    return incoming.received();
  }

  @Override
  public CopiedOutputs copiedOutputs() {
    return incoming.outputs();
  }

  /** Returns whether outputs are being copied. Call this on the thread that calls {@link #work}. */
  public boolean isCopyingOutputs() {
    return incoming.outputs() != null;
  }

  @Override
  public boolean hasSpaceForOutputs() {
    return incoming.hasSpace();
  }

  @Override
  public long firstOutputToSend() {
    return firstOutputToSend;
  }

  /** Thread-safe. */
  public void firstOutputToSend(long position) {
    firstOutputToSend = position;
  }

  /**
   * Returns the size of the copied outputs while the disk is nearly full, and otherwise 0. They
   * then count towards the output log's limit, because a disk may have room for only one log.
   * Thread-safe.
   */
  public long outputBytesToFree() {
    return incoming.bytesToFree();
  }

  @Override
  public void install() {
    incoming.install();
  }

  @Override
  public long installedOutputs() {
    return files.installedOutputs();
  }

  @Override
  public void reopen() {
    incoming.reopen();
  }

  @Override
  public void discard(EpochTable own) {
    incoming.discard(own);
  }

  @Override
  public void restore(Runnable work) {
    restoring = work;
  }

  /**
   * Verifies, fsyncs and restores snapshots as needed. These tasks are slow, so call this from a
   * single background thread.
   *
   * @return 0 if there was nothing to do
   * @throws IllegalStateException if a snapshot from the primary belongs to another service or
   *     cluster
   * @throws NewerSnapshotException if a snapshot from the primary has a newer format
   */
  public int work() {
    int count = 0;
    Runnable due = restoring;
    if (due != null) {
      restoring = null;
      isRestoreUnfinished = true;
      incoming.finishInstall();
      due.run();
      isRestoreUnfinished = false;
      count++;
    }
    count += incoming.work();
    long wanted = wantedSequence;
    if (wanted != Long.MIN_VALUE) {
      wantedSequence = Long.MIN_VALUE;
      count += serve(wanted) ? 1 : 0;
    }
    closeUnused();
    return count;
  }

  /** Returns whether {@link #work} has failed within a restore, which cannot be repeated. */
  public boolean isRestoreUnfinished() {
    return isRestoreUnfinished;
  }

  /**
   * Closes the snapshot files that are no longer needed, because a deleted file occupies disk space
   * until it is closed. Closing can be slow, so this runs on the background thread.
   */
  private void closeUnused() {
    for (int i = open.size() - 1; i >= 0; i--) {
      ServedFile file = open.get(i);
      if ((file != served || file.wasSent() || file.isDeleted()) && file.tryRetire()) {
        if (file == served) {
          served = null;
        }
        CloseHelper.quietClose(open.remove(i));
      }
    }
  }

  /**
   * Opens a snapshot for sending. Prefers the snapshot that the joining replica has partly
   * received, and otherwise chooses the newest. Returns whether a file was opened.
   */
  private boolean serve(long preferredSequence) {
    ServedFile now = served;
    List<SnapshotStore.Entry> entries;
    try {
      entries = store.list();
    } catch (SnapshotException e) {
      events.onSkipped(store.directory(), e.getMessage()); // the joining replica asks again
      return false;
    }
    entries.sort(Comparator.comparing(entry -> entry.sequence() != preferredSequence));
    for (SnapshotStore.Entry entry : entries) {
      if (now != null && !now.wasSent() && now.sequence() == entry.sequence()) {
        return false;
      }
      try {
        ServedFile file = new ServedFile(store.disk(), store.verify(entry.path(), pacer));
        open.add(file);
        served = file;
        return true;
      } catch (SnapshotException e) {
        events.onSkipped(entry.path(), e.getMessage());
      } catch (IOException | RuntimeException | Error e) {
        OutOfMemory.rethrowOtherError(e);
        events.onSkipped(entry.path(), e.toString());
      }
    }
    return false;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(open);
    incoming.close();
  }
}
