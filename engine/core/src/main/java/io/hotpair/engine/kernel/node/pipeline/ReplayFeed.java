package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordFields;

/**
 * Feeds records from the node's own journal into the ring. Each record is applied once it is known
 * to be committed. Replay happens after a restart, and after a truncation has emptied the ring.
 * Nothing else may enter the ring until replay is done. Used on the sequencing thread.
 */
final class ReplayFeed {
  private final Journal journal;
  private final CycleBudget turn;
  private final SlotPublisher publisher;
  private JournalCursor cursor;
  private boolean isRecordWaiting;
  private long next;
  private long end;
  private boolean isCaughtUp;

  /**
   * Prepares to replay all records that are in the journal now.
   *
   * @param turn the time limit for each {@link #poll}.
   */
  ReplayFeed(OperationRing ring, Journal journal, CycleBudget turn) {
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

  /**
   * Returns whether the startup replay has finished. Records that are applied after that are new to
   * clients.
   */
  boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Returns whether no records are left to replay. */
  boolean isDone() {
    return next > end;
  }

  /** Publishes records to the ring until the time limit for this duty cycle is reached. */
  int poll() {
    if (cursor == null) {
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
    next = isDone() ? firstMoved : Math.min(next, firstMoved);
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
