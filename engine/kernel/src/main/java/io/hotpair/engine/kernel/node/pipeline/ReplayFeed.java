package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordFields;
import java.util.List;

/**
 * Feeds records from the node's own journal into the ring. Each record is applied once it is known
 * to be committed. Replay happens after a restart, and after a truncation has emptied the ring.
 * Nothing else may enter the ring until replay is done. After a restart, that includes the {@link
 * ReplayCheck}: a build that fails it must leave no record that the earlier build cannot apply.
 * Used on the sequencing thread.
 */
final class ReplayFeed {
  private final Journal journal;
  private final CycleBudget turn;
  private final SlotPublisher publisher;
  private final ReplayCheck check;
  private JournalCursor cursor;
  private boolean isRecordWaiting;
  private long next;
  private long end;
  private boolean isCaughtUp;

  /** The check's state at the last poll, so that it cannot change within a duty cycle. */
  private boolean isCheckPending;

  /**
   * Prepares to replay all records that are in the journal now.
   *
   * @param turn the time limit for each {@link #poll}.
   */
  ReplayFeed(OperationRing ring, Journal journal, CycleBudget turn, ReplayCheck check) {
    this.check = check;
    this.journal = journal;
    this.turn = turn;
    publisher = new SlotPublisher(ring);
    next = journal.firstSequence();
    end = journal.lastSequence();
    isCaughtUp = isDone();
  }

  /** Restarts replay after the given sequence, which is the last record that a snapshot covers. */
  void startAfter(long sequence) {
    assert sequence + 1 >= journal.firstSequence() : "the journal continues the snapshot";
    close();
    next = sequence + 1;
    end = journal.lastSequence();
    isCaughtUp = isDone();
  }

  /** Compares the replay with stored digests. Call this before the first poll. */
  void compareWith(List<StoredDigest> digests, long differedAt) {
    check.expect(digests, differedAt, next - 1);
    isCheckPending = check.isPending();
  }

  /**
   * Returns whether the startup replay has finished. Records that are applied after that are new to
   * clients.
   */
  boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Returns whether no records are left to replay or to compare. */
  boolean isDone() {
    return next > end && !isCheckPending;
  }

  /** Publishes records to the ring until the time limit for this duty cycle is reached. */
  int poll() {
    isCheckPending = check.isPending();
    if (cursor == null && next <= end) {
      cursor = journal.cursor(next);
    }
    int count = 0;
    while (next <= end && (count == 0 || !turn.isOver()) && advance()) {
      RecordFields record = cursor.fields();
      assert record.sequence() == next : "a replay has no gaps";
      if (!publisher.record(record, true)) {
        break;
      }
      isRecordWaiting = false;
      next++;
      count++;
    }
    if (isDone()) {
      isCaughtUp = true;
      close();
    }
    return count;
  }

  private boolean advance() {
    if (!isRecordWaiting) {
      isRecordWaiting = cursor.next();
    }
    return isRecordWaiting;
  }

  /**
   * Schedules a replay after the journal was truncated and the ring emptied.
   *
   * @param firstMoved the first record that was removed from the ring but remains in the journal,
   *     or {@code lastSequence + 1} if there is none.
   */
  void onJournalTruncated(long lastSequence, long firstMoved) {
    close();
    check.onJournalTruncated();
    next = next > end ? firstMoved : Math.min(next, firstMoved);
    end = lastSequence;
    isCaughtUp |= isDone();
  }

  /** Closes the journal cursor. */
  void close() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
      isRecordWaiting = false;
    }
  }
}
