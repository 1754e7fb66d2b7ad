package io.hotpair.journal.writer;

import io.hotpair.journal.disk.FreeSpace;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.SegmentAppender;
import io.hotpair.journal.segment.SegmentHeader;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.WriteErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Hands a spare segment from the maintenance thread to the owner thread. Neither thread ever waits
 * for the other.
 */
final class SpareSlot implements AutoCloseable {
  /**
   * Determines which thread may use the spare's files. CREATING reserves them for the maintenance
   * thread, and TAKEN for the owner thread. In READY, either thread may claim them.
   */
  private enum State {
    EMPTY,
    CREATING,
    READY,
    TAKEN,
    CLOSED
  }

  private final SegmentStore store;
  private final FreeSpace space;
  private final WriteErrors errors;
  private final AtomicReference<State> state = new AtomicReference<>(State.EMPTY);
  private volatile SpareSegment made;

  /** Reveals that something has deleted a file of the spare. */
  private volatile int madeFiles;

  SpareSlot(SegmentStore store, FreeSpace space, WriteErrors errors) {
    this.store = store;
    this.space = space;
    this.errors = errors;
  }

  /**
   * Creates a spare segment if there is none.
   *
   * @param next the segment that the spare will become.
   * @param mustFit true to replace an existing spare that was created for another segment.
   */
  void make(SegmentId next, SegmentHeader header, boolean mustFit) throws IOException {
    State now = state.get();
    boolean isGood =
        now == State.READY
            && store.spareFiles() == madeFiles
            && (!mustFit || made.fits(next, header.epochs()));
    boolean isFree = now == State.EMPTY || now == State.READY;
    if (isGood || !isFree || !state.compareAndSet(now, State.CREATING)) {
      return;
    }
    if (now == State.READY) {
      made.appender().close();
    }
    boolean isMade = false;
    try {
      made = create(next, header);
      madeFiles = store.spareFiles();
      isMade = true;
    } finally {
      handOver(isMade);
    }
  }

  private SpareSegment create(SegmentId next, SegmentHeader header) throws IOException {
    Path path = store.createSpare(header);
    return new SpareSegment(
        next, header, SegmentAppender.open(path, header.blockBytes(), space, errors));
  }

  private void handOver(boolean isMade) {
    boolean isWanted = state.compareAndSet(State.CREATING, isMade ? State.READY : State.EMPTY);
    assert isWanted || state.get() == State.CLOSED : "only closing takes a spare from its creator";
    if (isMade && !isWanted) {
      made.appender().close(); // the journal was closed meanwhile
    }
  }

  /** Returns whether a matching spare is ready. Call this on the owner thread. */
  boolean fits(SegmentId next, EpochTable epochs) {
    return state.get() == State.READY && made.fits(next, epochs);
  }

  /**
   * Renames the spare to its final name, without an fsync. The header is rewritten first if the
   * spare was created for another segment. Call this on the owner thread.
   *
   * @return the spare's appender, which the caller now owns, or null if no spare is ready.
   */
  SegmentAppender activate(SegmentId next, SegmentHeader header) throws IOException {
    if (!state.compareAndSet(State.READY, State.TAKEN)) {
      return null;
    }
    SegmentAppender appender = made.appender();
    boolean isRevealed = false;
    try {
      if (!made.fits(next, header.epochs())) {
        store.rewriteSpare(header);
      }
      appender.onRenamed(store.activateSpare(next));
      isRevealed = true;
    } finally {
      if (!isRevealed) {
        appender.close();
      }
      state.set(State.EMPTY);
    }
    return appender;
  }

  /** Closes the spare, and prevents any further spares. Call this on the owner thread. */
  @Override
  public void close() {
    if (state.getAndSet(State.CLOSED) == State.READY) {
      made.appender().close();
    }
  }
}
