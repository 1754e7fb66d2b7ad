package io.hotpair.journal.directory;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.segment.Recovery;
import io.hotpair.journal.segment.SegmentCursor;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.SegmentTailer;
import io.hotpair.journal.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads a node's journal from another process, whether or not the node is running. The reader takes
 * no lock and writes nothing. It shows the journal as of the time it was opened or last {@linkplain
 * #refresh refreshed}.
 *
 * <p>Only one thread may refresh. Cursors may be used on other threads, but each cursor on only one
 * thread.
 */
public final class JournalReader {
  private static final int ATTEMPTS = 100;

  private final Path directory;
  private final SegmentStore store;
  private final NodeIdentity owner;
  private volatile Recovery found;

  private JournalReader(Path directory) {
    this.directory = directory;
    store = new SegmentStore(directory);
    owner = NodeIdentity.read(directory);
  }

  /**
   * Opens a node's journal directory.
   *
   * @throws JournalException if there is no journal, or the journal is corrupt.
   */
  public static JournalReader open(Path directory) {
    JournalReader reader = new JournalReader(directory);
    reader.refresh();
    return reader;
  }

  /**
   * Rereads the directory, and verifies the end of the journal as recovery does.
   *
   * @return the sequence number of the last record, or 0 if the journal is empty.
   */
  public long refresh() {
    try {
      // A running node may replace a segment after the directory was listed, so retry.
      for (int i = 0; i < ATTEMPTS; i++) {
        SegmentMap segments = store.list();
        Recovery recovery = tryRecover(segments);
        if (recovery != null && !isCut(recovery, store.list())) {
          found = recovery;
          return recovery.lastSequence();
        }
      }
    } catch (IOException e) {
      throw new JournalException("cannot read the journal " + directory + ": " + e, e);
    }
    throw new JournalException(
        "the journal " + directory + " changes too fast to be opened. Try again");
  }

  /** Reads the segments. Returns null if reading failed because the segments changed meanwhile. */
  private Recovery tryRecover(SegmentMap segments) throws IOException {
    try {
      return Recovery.of(store, segments);
    } catch (JournalException | IOException e) {
      if (store.list().effective().equals(segments.effective())) {
        throw e;
      }
      return null;
    }
  }

  private static boolean isCut(Recovery recovery, SegmentMap now) {
    return now.leastFirstSequenceAfter(recovery.segments().lastOrdinal())
        <= recovery.lastSequence();
  }

  /** Returns the name of the node's cluster. */
  public String clusterName() {
    return owner.clusterName();
  }

  /** Returns the node's id. */
  public int nodeId() {
    return owner.nodeId();
  }

  /**
   * Returns the sequence number of the oldest retained record. This is 1 unless records have been
   * pruned.
   */
  public long firstSequence() {
    return found.segments().firstSequence();
  }

  /** Returns the sequence number of the last record, or 0 if the journal is empty. */
  public long lastSequence() {
    return found.lastSequence();
  }

  /** Returns a copy of the journal's epoch table. */
  public EpochTable epochs() {
    return found.epochs().copy();
  }

  /** Reads the skipped operations as they are now. */
  public SkipTable skips() {
    return SkipFile.read(directory);
  }

  /**
   * Opens a cursor that reads up to {@link #lastSequence()}. After a {@link #refresh}, the cursor
   * also reads the new records.
   *
   * @param fromSequence the first record to read, from {@link #firstSequence()} to {@link
   *     #lastSequence()} + 1.
   */
  public JournalCursor cursor(long fromSequence) {
    return new SegmentCursor(new FoundView(), fromSequence);
  }

  private final class FoundView implements SegmentView {
    @Override
    public long lastSequence() {
      return found.lastSequence();
    }

    @Override
    public SegmentMap segments() {
      return found.segments();
    }

    @Override
    public Path path(SegmentId segment) {
      return store.path(segment);
    }

    @Override
    public boolean isGone(SegmentId segment) {
      try {
        return !store.isEffective(segment);
      } catch (IOException e) {
        throw new JournalException("cannot read the journal " + directory + ": " + e, e);
      }
    }

    @Override
    public void release(SegmentTailer tailer) {
      tailer.close();
    }
  }
}
