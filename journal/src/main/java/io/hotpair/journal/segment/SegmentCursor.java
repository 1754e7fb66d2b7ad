package io.hotpair.journal.segment;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFields;
import java.io.IOException;
import java.util.function.ObjLongConsumer;
import org.agrona.DirectBuffer;

/**
 * A cursor over a journal's segments. Use it on a single thread, which need not be the owner
 * thread.
 */
public final class SegmentCursor implements JournalCursor {

  private final SegmentView view;

  private final ObjLongConsumer<JournalException> onCorruption;
  private SegmentMap map;
  private SegmentId segment;
  private long segmentEnd;
  private SegmentTailer tailer;
  private long nextSequence;
  private long sequence;
  private EntryReader current = new EntryReader();

  public SegmentCursor(SegmentView view, long fromSequence) {
    this(view, fromSequence, (corruption, sequence) -> {});
  }

  /**
   * Creates a cursor that passes each corrupt record to {@code onCorruption} before {@link #next}
   * throws.
   */
  public SegmentCursor(
      SegmentView view, long fromSequence, ObjLongConsumer<JournalException> onCorruption) {
    this.view = view;
    this.onCorruption = onCorruption;
    long last = view.lastSequence();
    map = view.segments();
    if (!isIn(map, last, fromSequence)) {
      throw new IllegalArgumentException(
          "no cursor from record " + fromSequence + ": " + whatIsHeld(map, last));
    }
    nextSequence = fromSequence;
  }

  private static boolean isIn(SegmentMap map, long last, long sequence) {
    return sequence >= map.firstSequence() && sequence <= last + 1;
  }

  private static String whatIsHeld(SegmentMap map, long last) {
    return "the journal holds " + map.firstSequence() + " to " + last;
  }

  @Override
  public boolean next() {
    try {
      return advance();
    } catch (JournalException e) {
      if (e.isCorruption()) {
        onCorruption.accept(e, nextSequence);
      }
      throw e;
    }
  }

  private boolean advance() {
    long last = view.lastSequence();
    SegmentMap now = view.segments();
    if (now != map) {
      follow(now);
    }
    if (nextSequence > last) {
      return false;
    }
    RecordCheck check = read();
    if (check == null) {
      if (view.segments() != map || view.lastSequence() < nextSequence) {
        return false; // the journal was truncated during this call
      }
      throw damaged("it is not there", null);
    }
    if (check != RecordCheck.OK) {
      throw damaged(check.toString(), null);
    }
    current = tailer.current();
    if (current.sequence() != nextSequence) {
      throw damaged("found " + current.sequence() + " instead", null);
    }
    sequence = nextSequence++;
    return true;
  }

  @Override
  public void seek(long to) {
    long last = view.lastSequence();
    SegmentMap now = view.segments();
    if (!isIn(now, last, to)) {
      throw new JournalException("record " + to + " is not there: " + whatIsHeld(now, last));
    }
    boolean isHere =
        tailer != null && now == map && to >= segment.firstSequence() && to <= segmentEnd;
    map = now; // a seek accepts any truncation that happened before it
    if (!isHere || !tailer.seek(to)) {
      closeTailer();
    }
    nextSequence = to;
  }

  /**
   * Switches to a changed segment map. Throws if a truncation or pruning has invalidated the
   * cursor's position.
   */
  private void follow(SegmentMap now) {
    long least = now.leastFirstSequenceAfter(map.lastOrdinal());
    if (least < nextSequence) {
      throw new JournalException(
          "the journal was truncated to record "
              + (least - 1)
              + ", but this cursor is at "
              + (nextSequence - 1)
              + ". Open another cursor");
    }
    if (nextSequence < now.firstSequence()) {
      throw new JournalException(
          "the journal was pruned up to record "
              + (now.firstSequence() - 1)
              + ", but this cursor is at "
              + (nextSequence - 1)
              + ". Open another cursor");
    }
    map = now;
    closeTailer();
  }

  /** Returns the result of verifying the next record, or null if there is none. */
  private RecordCheck read() {
    try {
      RecordCheck check = tailer == null || nextSequence > segmentEnd ? null : tailer.next();
      // The record is in another segment, or the file has grown beyond the tailer's mapping.
      return check == null ? readFromNewTailer() : check;
    } catch (IOException | RuntimeException | InternalError e) {
      if (view.segments() != map) {
        closeTailer();
        return null; // the segment was removed while it was being opened
      }
      if (e instanceof JournalException known && !view.isGone(segment)) {
        throw known;
      }
      // A mapping reports a failed read as an InternalError.
      throw damaged(e.toString(), e);
    }
  }

  private RecordCheck readFromNewTailer() throws IOException {
    closeTailer();
    segment = map.holding(nextSequence);
    segmentEnd = map.end(segment);
    tailer = view.open(segment);
    return tailer.seek(nextSequence) ? tailer.next() : null;
  }

  private JournalException damaged(String how, Throwable cause) {
    closeTailer();
    if (view.isGone(segment)) {
      return new JournalException(
          view.path(segment)
              + " was truncated or pruned before record "
              + nextSequence
              + " was read. Refresh, then open another cursor",
          cause);
    }
    return JournalException.ofDamage(nextSequence, view.path(segment), how, cause);
  }

  private void closeTailer() {
    if (tailer != null) {
      view.release(tailer);
      tailer = null;
    }
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public DirectBuffer buffer() {
    return current.record().buffer();
  }

  @Override
  public RecordFields fields() {
    return current.fields();
  }

  @Override
  public OutputRecord output(OutputRecord spare) {
    return current.output(spare);
  }

  @Override
  public int offset() {
    return 0;
  }

  @Override
  public int length() {
    return current.record().length();
  }

  @Override
  public void close() {
    closeTailer();
  }
}
