package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.OutputStreams;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import org.agrona.collections.LongArrayList;

/**
 * A follower that is behind, served out of the log: from the last output of its stream back to the
 * one that it lacks, then forward. One thread, which may be slow.
 */
final class LateFeed {
  private static final int LIMIT = 256;

  private final Feed feed;
  private final OutputLog log;
  private final long lastNumber;
  private final long lastPosition;
  private final long end;
  private final long epoch;
  private final OutputRecord output = new OutputRecord();

  /** Where the numbers are that it lacks, the last one first, if these are all. */
  private final LongArrayList few = new LongArrayList();

  private JournalCursor cursor;
  private boolean isFound;
  private boolean isRecordWaiting;

  /** It is behind the stream as it is now. */
  LateFeed(Feed feed, OutputLog log, long lastNumber, long lastPosition, long epoch) {
    this.feed = feed;
    this.log = log;
    this.lastNumber = lastNumber;
    this.lastPosition = lastPosition;
    this.epoch = epoch;
    end = log.end();
  }

  Feed feed() {
    return feed;
  }

  /**
   * Sends some; returns whether this is over: it is nearly level, or stopped.
   *
   * @throws JournalException if the log cannot be read there, or no longer.
   */
  boolean advance() {
    if (feed.isGivenUp()) {
      return true;
    }
    if (!isFound) {
      isFound = true;
      if (feed.next() > lastNumber) {
        checkEnd();
        return true;
      }
      if (!find()) {
        return true;
      }
    }
    return few.isEmpty() ? readOn() : readFew();
  }

  /** The follower has all that there is, or more than that: then history is another. */
  private void checkEnd() {
    long had = feed.next() - 1;
    boolean isLost = had > lastNumber && feed.epoch() != 0 && feed.epoch() < epoch;
    if (isLost) {
      refuseHistory(lastNumber + 1);
    } else {
      feed.position(end);
    }
  }

  private void refuseHistory(long from) {
    feed.refuse(
        "history differs from output "
            + from
            + " on, after a loss of power of all hosts or an operator's force: undo what followed"
            + " from there, then follow behind output "
            + (from - 1));
  }

  /** Goes back to the number that is wanted; false if the follower is stopped. */
  private boolean find() {
    if (lastPosition < log.first()) {
      feed.stopAtGap(lastNumber + 1); // all that its stream has said was let go
      return false;
    }
    cursor = log.cursor(lastPosition);
    read(lastPosition);
    while (output.number() > feed.next()) {
      boolean isMarkBehind = output.mark() >= log.first() && output.markNumber() >= feed.next();
      if (isMarkBehind) {
        few.clear();
        few.addLong(0); // there are more than these few
      } else {
        few.addLong(output.position());
      }
      long back = isMarkBehind ? output.mark() : output.previous();
      if (back < log.first()) {
        feed.stopAtGap(output.number());
        return false;
      }
      read(back);
    }
    if (feed.epoch() != 0 && output.previousEpoch() != feed.epoch()) {
      refuseHistory(firstOfOtherHistory());
      return false;
    }
    long wanted = output.position();
    few.addLong(wanted);
    if (few.getLong(0) == 0 || few.size() > OutputStreams.MARK_INTERVAL / 16) {
      few.clear();
      feed.position(wanted - 1);
      cursor.seek(wanted);
    }
    return true;
  }

  /** The first number whose epoch is above that of the last one that was taken. */
  private long firstOfOtherHistory() {
    while (output.previousEpoch() > feed.epoch() && output.previous() >= log.first()) {
      read(output.previous());
    }
    return output.number();
  }

  private void read(long position) {
    cursor.seek(position);
    if (!cursor.next()) {
      throw new JournalException("output " + position + " was cut just now");
    }
    output.wrap(cursor);
  }

  private boolean readFew() {
    while (!few.isEmpty()) {
      read(few.getLong(few.size() - 1));
      if (!feed.send(output, cursor.buffer(), cursor.offset(), cursor.length())) {
        return false;
      }
      few.removeAt(few.size() - 1);
    }
    feed.position(end);
    return true;
  }

  private boolean readOn() {
    for (int count = 0; count < LIMIT; count++) {
      if (!isRecordWaiting) {
        // What the node has not made again since its start is not served.
        if (feed.position() >= log.end() || !cursor.next()) {
          return true;
        }
        output.wrap(cursor);
        isRecordWaiting = true;
      }
      if (!feed.send(output, cursor.buffer(), cursor.offset(), cursor.length())) {
        return false;
      }
      isRecordWaiting = false;
      feed.position(output.position());
    }
    return log.end() - feed.position() < RecentOutputs.CAPACITY / 2;
  }

  void close() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }
}
