package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.state.ReplacedRecords;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import org.agrona.collections.LongArrayList;

/**
 * Serves a lagging subscriber from the output log. Each output points to the previous output of its
 * stream. This class follows those pointers back to the first output that the subscriber needs, and
 * then sends the outputs in order. Runs on one background thread, which may block.
 */
final class LaggingFeed {

  private static final String CAUSES =
      "in a new cluster, or after a restore, a forced promotion or a power failure of all hosts";

  private final Feed feed;
  private final OutputLog log;
  private final long lastNumber;
  private final long lastEpoch;
  private final long lastPosition;
  private final int rules;
  private final long epoch;
  private final ReplacedRecords replaced;
  private final boolean isDiverged;
  private final OutputRecord spare = new OutputRecord();

  /**
   * The log positions of the outputs to send, in reverse order. The list is used only if few
   * outputs are due. Otherwise, the log is read sequentially.
   */
  private final LongArrayList few = new LongArrayList();

  private JournalCursor cursor;

  /** The output at the cursor. */
  private OutputRecord output = spare;

  private State state = State.NEW;
  private boolean isRecordWaiting;
  private boolean isStatusDue;

  /** The log position up to which a sequential read has served the subscriber. */
  private long position;

  // The furthest output of the stream that a sequential read has passed. The number is 0 before
  // that.
  private long passedNumber;
  private long passedEpoch;
  private long passedPosition;

  // The last of the replaced outputs that this feed is passing over. The number is 0 otherwise.
  private long gapNumber;
  private long gapEpoch;

  private enum State {
    NEW,
    SEARCHING,
    SENDING,
    /** The feed was given up or stopped, or needs no output. */
    ENDED
  }

  /** A stream's last output, and the rules version to report with it. */
  record Last(long number, long epoch, long position, int rules) {}

  /**
   * Creates a feed that catches a subscriber up to the stream's last output.
   *
   * @param isDiverged the result of {@link AheadCheck#isDiverged} for the subscriber.
   */
  LaggingFeed(
      Feed feed,
      OutputLog log,
      Last last,
      long epoch,
      ReplacedRecords replaced,
      boolean isDiverged) {
    this.replaced = replaced;
    this.feed = feed;
    this.log = log;
    lastNumber = last.number();
    lastEpoch = last.epoch();
    lastPosition = last.position();
    rules = last.rules();
    this.epoch = epoch;
    this.isDiverged = isDiverged;
  }

  Feed feed() {
    return feed;
  }

  long position() {
    return position;
  }

  /**
   * Sends the next batch of outputs. Returns true when the subscriber is nearly caught up, or its
   * feed has stopped.
   *
   * @throws JournalException if the output log cannot be read.
   */
  boolean advance() {
    if (feed.isGivenUp()) {
      return true;
    }
    FollowRequest again = feed.takePosted();
    if (again != null && again.ask() > feed.ask()) {
      state = follow(again);
    }
    // A subscriber takes a silent node for dead, and would then believe another node's gap.
    if (state != State.ENDED && (again != null || isStatusDue)) {
      isStatusDue = !feed.sendStatus(lastNumber, rules);
    }
    if (state == State.NEW) {
      state = begin();
    }
    if (state == State.SEARCHING) {
      state = search();
    }
    if (state != State.SENDING) {
      return state == State.ENDED;
    }
    boolean isOver = few.isEmpty() ? readOn() : readFew();
    if (isOver && gapNumber != 0) {
      feed.stopAtGap(gapNumber + 1, gapEpoch);
    }
    feed.flush(); // after back pressure, the feed's next owner tries again
    return isOver;
  }

  /**
   * Moves to the position that the subscriber has requested again, from the nearest known output. A
   * subscriber asks again after any short delay, and a search from the stream's end takes far
   * longer (L5). The result is ENDED only if that search is needed, and the feed's next owner then
   * starts it.
   */
  private State follow(FollowRequest again) {
    long wanted = again.number() + 1;
    boolean isUnchanged = wanted == feed.next() && again.epoch() == feed.epoch();
    if (isUnchanged || (state == State.SEARCHING && wanted <= output.number())) {
      feed.moveTo(again);
      return state;
    }
    // A subscriber notices a different history by itself only if an output follows its position.
    boolean isChecked =
        again.number() < lastNumber
            || (again.number() == passedNumber && again.epoch() == passedEpoch);
    if (passedNumber == 0
        || (wanted > passedNumber && !isChecked)
        || log.limit(Capacity.LAGGING_SKIPPED).isExceededBy(wanted - passedNumber)) {
      return State.ENDED;
    }
    feed.moveTo(again);
    isRecordWaiting = false;
    gapNumber = 0;
    few.clear();
    read(passedPosition);
    if (wanted <= passedNumber) {
      few.addLong(0); // marks the list as incomplete
      return State.SEARCHING;
    }
    position = passedPosition;
    return State.SENDING;
  }

  /** Returns whether the search goes on in the next turn. */
  boolean isSearching() {
    return state == State.SEARCHING;
  }

  private State begin() {
    if (feed.next() > lastNumber) {
      checkEnd();
      return State.ENDED;
    }
    if (lastPosition < log.first()) {
      feed.stopAtGap(lastNumber + 1, lastEpoch); // the entire stream has been pruned
      return State.ENDED;
    }
    cursor = log.cursor(lastPosition);
    read(lastPosition);
    return State.SEARCHING;
  }

  /**
   * Handles a subscriber that is at or beyond the end of the stream. The subscriber is refused if
   * its history has diverged from this node's.
   */
  private void checkEnd() {
    if (!isDiverged) {
      return;
    }
    boolean isBeyond = feed.next() - 1 > lastNumber;
    // This general refusal applies if the log is pruned or unreadable.
    refuseAtOrBefore(isBeyond ? lastNumber + 1 : lastNumber);
    if (lastNumber == 0) {
      refuseFrom(1);
    } else if (lastPosition >= log.first()) {
      cursor = log.cursor(lastPosition);
      read(lastPosition);
      if (output.epoch() > feed.epoch()) {
        refuseFromFirstOfLaterEpoch();
      } else if (isBeyond && feed.epoch() < epoch) {
        refuseFrom(lastNumber + 1);
      }
    }
  }

  private void refuseFrom(long from) {
    feed.refuse(
        from,
        "history differs from output "
            + from
            + " on, "
            + CAUSES
            + ". Undo the effects of those outputs, then resume after output "
            + (from - 1));
  }

  /**
   * Refuses a subscriber whose history diverges from this node's at an unknown point, no later than
   * output {@code latest}.
   */
  private void refuseAtOrBefore(long latest) {
    feed.refuse(
        latest,
        "history differs from output "
            + latest
            + " on, or from an earlier one, "
            + CAUSES
            + ". Undo the effects of all outputs since the backup or the failure, then resume after"
            + " the last output before them");
  }

  /**
   * Searches the log backwards for the first output that the subscriber needs. Stops the feed if
   * that output was deleted, or the histories differ.
   */
  private State search() {
    Limit maxFew = log.limit(Capacity.LAGGING_SINGLE_READS);
    Limit readsPerSeek = log.limit(Capacity.READS_PER_SEEK);
    for (int reads = 0; output.number() > feed.next(); reads++) {
      if (log.limit(Capacity.SEARCH_READS_PER_TURN).isReachedBy(reads)) {
        return pauseSearch();
      }
      boolean isMarkBehind = OutputSearch.mayJump(output, feed.next(), log);
      long from = Math.max(output.mark(), log.first());
      boolean isScanCheaper =
          !isMarkBehind
              && output.previous() >= from
              && output.position() - from
                  <= readsPerSeek.value() * (output.number() - feed.next() - 1);
      if (isMarkBehind || isScanCheaper || maxFew.isReachedBy(few.size())) {
        few.clear();
        few.addLong(0); // marks the list as incomplete
      } else {
        few.addLong(output.position());
      }
      long back = isMarkBehind ? output.mark() : output.previous();
      if (back < log.first()) {
        feed.stopAtGap(output.number(), output.previousEpoch());
        return State.ENDED;
      }
      if (isScanCheaper) {
        readsPerSeek.onReached();
        scanToWanted(from);
        return pauseSearch(); // a scan uses up the turn
      }
      read(back);
    }
    if (feed.epoch() != 0 && output.previousEpoch() != feed.epoch()) {
      refuseBeforeOutput();
      return State.ENDED;
    }
    long wanted = output.position();
    few.addLong(wanted);
    if (few.getLong(0) == 0 || maxFew.isExceededBy(few.size())) {
      few.clear();
      position = wanted - 1;
      cursor.seek(wanted);
    }
    return State.SENDING;
  }

  private State pauseSearch() {
    isStatusDue = !feed.sendStatus(lastNumber, rules);
    return State.SEARCHING;
  }

  /** Reads forward to the wanted output, or to the stream's first output if that is later. */
  private void scanToWanted(long from) {
    read(from);
    while (output.stream() != feed.streamId() || output.number() < feed.next()) {
      if (!cursor.next()) {
        throw new JournalException("the outputs after " + from + " were just truncated");
      }
      output = cursor.output(spare);
    }
  }

  /** Refuses a subscriber whose last output has a different epoch in this node's log. */
  private void refuseBeforeOutput() {
    if (output.previousEpoch() > feed.epoch()) {
      refuseFromFirstOfLaterEpoch();
    } else {
      refuseAtOrBefore(output.number() - 1);
    }
  }

  /**
   * Refuses the subscriber, and reports the output at which the histories diverge. That is the
   * stream's first output with a later epoch than the subscriber's, which is found by searching the
   * log backwards.
   */
  private void refuseFromFirstOfLaterEpoch() {
    while (output.previousEpoch() > feed.epoch() && output.previous() >= log.first()) {
      read(output.previous());
    }
    if (output.previousEpoch() > feed.epoch()) {
      refuseAtOrBefore(output.number() - 1); // the log does not reach back far enough
    } else {
      refuseFrom(output.number());
    }
  }

  private void read(long at) {
    cursor.seek(at);
    if (!cursor.next()) {
      throw new JournalException("output " + at + " was just truncated");
    }
    output = cursor.output(spare);
  }

  private boolean readFew() {
    while (!few.isEmpty()) {
      read(few.getLong(few.size() - 1));
      if (isAfterGap()) {
        return true;
      }
      if (!sendOrPass()) {
        return false;
      }
      few.removeAt(few.size() - 1);
    }
    return true;
  }

  private boolean readOn() {
    Limit perTurn = log.limit(Capacity.LAGGING_READS_PER_TURN);
    for (int count = 0; !perTurn.isReachedBy(count); count++) {
      if (!isRecordWaiting) {
        // Serve only outputs that the node has reproduced since its start.
        if (position >= log.end() || !cursor.next()) {
          return true;
        }
        output = cursor.output(spare);
        isRecordWaiting = true;
      }
      if (isAfterGap()) {
        return true;
      }
      if (!sendOrPass()) {
        return false;
      }
      isRecordWaiting = false;
      position = output.position();
      if (output.stream() == feed.streamId() && output.number() > passedNumber) {
        passedNumber = output.number();
        passedEpoch = output.epoch();
        passedPosition = output.position();
      }
    }
    return gapNumber == 0
        && !log.limit(Capacity.LAGGING_NEAR_END).isReachedBy(log.end() - position);
  }

  private boolean isAfterGap() {
    return gapNumber != 0
        && output.stream() == feed.streamId()
        && !replaced.contains(output.madeBy());
  }

  /**
   * Sends the output at the cursor, unless it is replaced (O11). Returns false on back pressure.
   */
  private boolean sendOrPass() {
    boolean isDue = output.stream() == feed.streamId() && output.number() >= feed.next();
    if (!isDue || !replaced.contains(output.madeBy())) {
      return feed.send(output);
    }
    if (!feed.flush()) {
      return false; // the subscriber would count what it lacks among the gap
    }
    gapNumber = output.number();
    gapEpoch = output.epoch();
    return true;
  }

  void close() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }
}
