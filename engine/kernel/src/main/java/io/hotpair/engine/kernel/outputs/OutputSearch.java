package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;

/**
 * Finds the log position of a stream's output, in turns on the thread of the {@link LaggingFeeds}.
 * Another thread may read the result once {@link #isDone} returns true.
 */
final class OutputSearch {

  private final OutputLog log;
  private final long number;
  private final OutputRecord spare = new OutputRecord();
  private long position;
  private long epoch;
  private volatile boolean isDone;

  /** {@code from} is the position of an output of the stream that is not before the wanted one. */
  OutputSearch(OutputLog log, long from, long number) {
    this.log = log;
    this.number = number;
    position = from;
  }

  /** Returns whether a backward search for a number may jump from this output to its mark. */
  static boolean mayJump(OutputRecord output, long number, OutputLog log) {
    Limit interval = log.limit(Capacity.MARK_INTERVAL);
    long markNumber = (output.number() - 1) / interval.value() * interval.value();
    if (output.mark() < log.first() || markNumber < number) {
      return false;
    }
    interval.onReached();
    return true;
  }

  /** Takes one turn, and returns whether the search has ended. */
  boolean advance() {
    try (JournalCursor cursor = log.cursor(position)) {
      for (int reads = 0; !log.limit(Capacity.SEARCH_READS_PER_TURN).isReachedBy(reads); reads++) {
        cursor.seek(position);
        if (position < log.first() || !cursor.next()) {
          return end(0);
        }
        OutputRecord output = cursor.output(spare);
        if (output.number() <= number) {
          return end(output.number() == number ? output.epoch() : 0);
        }
        position = mayJump(output, number, log) ? output.mark() : output.previous();
      }
      return false;
    } catch (JournalException | IllegalArgumentException e) {
      return end(0); // the output is pruned or unreadable, which a subscriber's search reports
    }
  }

  private boolean end(long foundEpoch) {
    epoch = foundEpoch;
    isDone = true;
    return true;
  }

  boolean isDone() {
    return isDone;
  }

  boolean isFound() {
    return epoch != 0;
  }

  long number() {
    return number;
  }

  long epoch() {
    return epoch;
  }

  long position() {
    return position;
  }
}
