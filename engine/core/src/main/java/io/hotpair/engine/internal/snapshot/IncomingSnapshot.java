package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LongSummaryStatistics;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * A snapshot on its way from the primary into this node, with the outputs before it (J1). The
 * {@link Step} determines which thread owns the files. {@link SnapshotTransfers} describes the
 * methods of the sequencing thread.
 */
final class IncomingSnapshot implements AutoCloseable {
  private static final int REPORTS = 10;

  /** Room for the segments that are on the disk twice while the copies are installed. */
  private static final long SPARE_BYTES = 512 << 20;

  private enum Step {
    /** The sequencing thread appends chunks, if any arrive. */
    RECEIVING,
    /** The snapshot thread verifies the file, and opens the log for its outputs. */
    VERIFYING,
    /** The sequencing thread appends outputs, and then installs the snapshot. */
    COPYING,
    /** The snapshot thread will take over the outputs, once the apply thread has paused. */
    INSTALLED,
    /** The snapshot thread closes the log, because the primary has changed. */
    REOPENING,
    /** The snapshot thread deletes the files, or sets them aside. */
    DISCARDING
  }

  private final SnapshotStore store;
  private final CatchUpFiles files;
  private final Consumer<SnapshotFile> requireOwn;
  private final Pacer pacer;
  private final SnapshotEvents events;
  private volatile Step step;
  private volatile boolean hasSpace = true;
  private volatile long bytesToFree;
  private PartialFile partial;
  private SnapshotFile verified;
  private SegmentedJournal copies;
  private CopiedOutputs outputs;
  private boolean isOutsideHistory;
  private long reportedTenths;

  /** The length of the latest snapshot. Only the sequencing thread uses it, in any step. */
  private long totalLength;

  /** Picks up any partial snapshot that an earlier process received. */
  IncomingSnapshot(
      SnapshotStore store,
      CatchUpFiles files,
      Consumer<SnapshotFile> requireOwn,
      Pacer pacer,
      SnapshotEvents events) {
    this.store = store;
    this.files = files;
    this.requireOwn = requireOwn;
    this.pacer = pacer;
    this.events = events;
    try {
      partial = PartialFile.find(store.disk(), store.directory());
    } catch (IOException e) {
      throw new SnapshotException("cannot read " + store.directory() + ": " + e, e);
    }
    step = partial == null ? Step.DISCARDING : Step.RECEIVING; // a crash may have left copies
  }

  boolean isAcceptingChunks() {
    return step == Step.RECEIVING;
  }

  private boolean isPending() {
    return (step == Step.RECEIVING || step == Step.COPYING) && partial != null;
  }

  long sequence() {
    return isPending() ? partial.sequence : 0;
  }

  long length() {
    if (step == Step.VERIFYING) {
      return totalLength;
    }
    return isPending() ? partial.length() : 0;
  }

  StateSnapshot received() {
    return step == Step.COPYING ? verified : null;
  }

  CopiedOutputs outputs() {
    return step == Step.COPYING ? outputs : null;
  }

  void onChunk(SnapshotChunk chunk) {
    if (!isAcceptingChunks()) {
      return;
    }
    try {
      if (partial == null || !partial.isOf(chunk.sequence(), chunk.epoch(), chunk.totalLength())) {
        // A request names only the sequence, so the primary resumes even a different file of it.
        if (chunk.offset() > 0 && chunk.sequence() != sequence()) {
          return;
        }
        if (partial != null && partial.hasAllBytes() && !covers(chunk)) {
          isOutsideHistory = true;
          step = Step.DISCARDING; // the chunk is requested again
          return;
        }
        begin(chunk);
      }
      if (chunk.offset() == partial.length()) {
        partial.append(chunk.bytes());
        report();
        totalLength = partial.totalLength;
        step = partial.length() == totalLength ? Step.VERIFYING : Step.RECEIVING;
      }
    } catch (IOException e) {
      throw cannotWrite(e);
    }
  }

  /** Returns whether the chunk's snapshot provably includes the history of the present one (R3). */
  private boolean covers(SnapshotChunk chunk) {
    return chunk.epoch() == partial.epoch && chunk.sequence() >= partial.sequence;
  }

  private SnapshotException cannotWrite(IOException e) {
    return new SnapshotException(
        "a snapshot from the primary cannot be written to " + store.directory() + ": " + e, e);
  }

  private void begin(SnapshotChunk chunk) throws IOException {
    if (partial != null) {
      partial.delete();
    }
    partial =
        PartialFile.begin(
            store.disk(), store.directory(), chunk.sequence(), chunk.epoch(), chunk.totalLength());
    reportedTenths = -1;
  }

  private void report() {
    long tenths = partial.length() * REPORTS / partial.totalLength;
    if (tenths != reportedTenths) {
      reportedTenths = tenths;
      events.onReceiving(partial.sequence, partial.length(), partial.totalLength);
    }
  }

  void install() {
    Invariants.check(step == Step.COPYING, "only a verified snapshot is installed");
    if (outputs != null) {
      outputs.force();
    }
    try {
      store.add(partial.path, partial.sequence, partial.epoch);
    } catch (IOException e) {
      throw cannotWrite(e);
    }
    step = Step.INSTALLED;
  }

  void reopen() {
    if (step == Step.COPYING) {
      step = Step.REOPENING;
    }
  }

  void discard(EpochTable own) {
    if (isPending()) {
      isOutsideHistory = !entry().isIn(own);
      step = Step.DISCARDING;
    }
  }

  private SnapshotStore.Entry entry() {
    return new SnapshotStore.Entry(partial.path, partial.sequence, partial.epoch);
  }

  /** Does the snapshot thread's part. Returns 0 if there was nothing to do. */
  int work() {
    switch (step) {
      case RECEIVING, INSTALLED -> {
        return 0;
      }
      case COPYING -> {
        if (copies != null) {
          copies.maintain(); // fsyncs the full segments, so that installing is quick
          checkSpace();
        }
        return 0;
      }
      case VERIFYING -> verify();
      case REOPENING -> {
        closeCopies();
        partial.reopen();
        step = Step.RECEIVING;
      }
      case DISCARDING -> removeFiles();
    }
    return 1;
  }

  private void checkSpace() {
    LongSummaryStatistics segments =
        copies.usage().stream().mapToLong(SegmentUsage::bytes).summaryStatistics();
    // An installation cannot be undone, so its room must be there before it begins.
    hasSpace = store.hasSpace(files.installStep(segments.getSum()) + segments.getMax());
    boolean isNearlyFull = !hasSpace || !store.hasSpace(SPARE_BYTES);
    bytesToFree = isNearlyFull ? segments.getSum() : 0;
    if (isNearlyFull) {
      outputs.pruneOwnLog();
    }
  }

  boolean hasSpace() {
    return hasSpace;
  }

  long bytesToFree() {
    return bytesToFree;
  }

  private void verify() {
    closeCopies(); // an earlier attempt may have run out of memory
    try {
      partial.force();
      SnapshotFile file = store.verify(partial.path, pacer);
      try {
        requireOwn.accept(file);
      } catch (SnapshotException e) { // fetching it again would not help
        throw new IllegalStateException("the primary's " + e.getMessage(), e);
      }
      verified = file.movedTo(store.path(partial.sequence, partial.epoch));
      if (verified.outputs() > 0) {
        copies = files.openCopies(verified);
        outputs = files.copyInto(copies, verified);
        outputs.begin();
        checkSpace();
      }
      events.onReceived(partial.sequence, partial.totalLength);
      step = Step.COPYING;
    } catch (NewerSnapshotException e) {
      throw e;
    } catch (SnapshotException | JournalException | IOException | UncheckedIOException e) {
      events.onSkipped(partial.path, "it is fetched again: " + SnapshotException.describe(e));
      removeFiles();
    }
  }

  /** Completes an installation. Call this on the snapshot thread, while the apply thread pauses. */
  void finishInstall() {
    Invariants.check(step == Step.INSTALLED, "only an installed snapshot is restored");
    closeCopies();
    files.finishInstall(verified);
    removeFiles();
  }

  private void removeFiles() {
    closeCopies();
    try {
      if (isOutsideHistory && partial.hasAllBytes()) {
        partial.force();
        files.setAside(entry());
      } else if (partial != null) {
        partial.delete();
      }
      files.deleteCopies();
    } catch (SnapshotException | IOException | UncheckedIOException e) {
      // The files count for nothing, and the next start tries again.
      events.onSkipped(store.directory(), "cannot clean up after a catch-up: " + e);
    }
    CloseHelper.quietClose(partial);
    partial = null;
    verified = null;
    isOutsideHistory = false;
    step = Step.RECEIVING;
  }

  private void closeCopies() {
    CloseHelper.quietClose(copies);
    copies = null;
    bytesToFree = 0;
    hasSpace = true;
    outputs = null;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(copies, partial);
  }
}
