package io.hotpair.engine.internal.node;

import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.RecordFlyweight;

/**
 * Puts records out of the node's own journal into the ring, to be applied once they are known to be
 * committed: all that a restarted node found, and after a cut those that were emptied out with the
 * rest. Until it is through, nothing else may enter the ring. Sequencing thread.
 */
public final class ReplayFeed {
  private final Journal journal;
  private final TurnLimit turn;
  private final SlotPublisher publisher;
  private final RecordFlyweight record = new RecordFlyweight();
  private JournalCursor cursor;
  private boolean isRecordWaiting;
  private long next;
  private long end;
  private boolean isCaughtUp;

  /** The journal's records as they are now are to be replayed; the turn bounds {@link #poll}. */
  ReplayFeed(OperationRing ring, Journal journal, TurnLimit turn) {
    this.journal = journal;
    this.turn = turn;
    publisher = new SlotPublisher(ring);
    next = journal.firstSequence();
    end = journal.lastSequence();
    isCaughtUp = isDone();
  }

  /** A snapshot is in place of the records up to one: only those behind it are to be replayed. */
  void startBehind(long sequence) {
    close();
    next = sequence + 1;
    end = journal.lastSequence();
    isCaughtUp = isDone();
  }

  /**
   * Whether all that the process found at its start was in the ring once, so that what is applied
   * now is news to clients.
   */
  boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Whether everything is in the ring. */
  public boolean isDone() {
    return next > end;
  }

  /** Puts records into the ring, for as long as this turn may take. */
  public int poll() {
    if (cursor == null) {
      cursor = journal.cursor(next);
    }
    int count = 0;
    while (next <= end && (count == 0 || !turn.isOver()) && advance()) {
      record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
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
   * The journal was cut behind a record, and the ring emptied. {@code firstMoved} is the first that
   * the ring held and that is left; behind the last if none is.
   */
  public void onCut(long lastSequence, long firstMoved) {
    close();
    next = isDone() ? firstMoved : Math.min(next, firstMoved);
    end = lastSequence;
    isCaughtUp |= isDone();
  }

  /** Gives up what it holds. */
  public void close() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
      isRecordWaiting = false;
    }
  }
}
