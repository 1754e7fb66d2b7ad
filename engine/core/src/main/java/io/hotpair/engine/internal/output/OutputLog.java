package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.OutputStreams;
import io.hotpair.journal.EpochTable;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * All that a node's service said, in a journal of its own, so that who missed something can ask for
 * it (O4). After a restart applying says the same again: that is compared, and where it is another,
 * as after a loss of power, the log is cut. Apply thread, but for what says otherwise.
 */
public final class OutputLog {
  private static final int COPIES_CAPACITY = 1 << 20;
  private static final int COPY = 1;

  private final Journal journal;
  private final OutputRecord copy = new OutputRecord();
  private final MessageHandler copyHandler = this::onCopy;
  private final UnsafeBuffer known = new UnsafeBuffer(0, 0);
  private final UnsafeBuffer made = new UnsafeBuffer(0, 0);
  private JournalCursor former;
  private volatile long end;
  private volatile long copied;
  private volatile long firstToTakeOver;

  /** Whether what the process found here was compared with another node's log, or made again. */
  private volatile boolean isCompared;

  /** What has come of another node's log: only the thread that applies appends. Null for none. */
  private volatile OneToOneRingBuffer copies;

  /** The journal is for outputs only, and is closed by whoever opened it. */
  public OutputLog(Journal journal) {
    this.journal = journal;
  }

  /** The state begins, or goes on, from here: at a start, or with another snapshot. */
  void start(OutputStreams streams) {
    closeFormer();
    long position = streams.position();
    if (position > journal.lastSequence()) {
      beginBehind(position, streams.lastEpoch());
    }
    end = position;
    copied = position;
    isCompared = true;
  }

  private void beginBehind(long position, long epoch) {
    journal.resetTo(historyUpTo(position, epoch));
  }

  /** Returns the epoch table for a log that begins after a position; earlier epochs are unknown. */
  public static EpochTable historyUpTo(long position, long epoch) {
    EpochTable history = new EpochTable();
    history.restore(epoch, 1);
    history.restoreEnd(position);
    return history;
  }

  /** The service said something. */
  void append(DirectBuffer record, int length, long position) {
    keep(record, 0, length, position);
    end = position;
  }

  /**
   * A record of another node's log, for a node that takes a snapshot in place of the records that
   * made it; false if there is no room now. Sequencing thread.
   */
  public boolean offerCopy(DirectBuffer buffer, int offset, int length) {
    OneToOneRingBuffer queue = copies;
    if (queue == null) {
      int bytes = COPIES_CAPACITY + RingBufferDescriptor.TRAILER_LENGTH;
      queue = new OneToOneRingBuffer(new UnsafeBuffer(ByteBuffer.allocateDirect(bytes)));
      copies = queue;
    }
    return queue.write(COPY, buffer, offset, length);
  }

  /** Nothing more is copied: the memory is let go, and what was is forced. Sequencing thread. */
  public void endCopies() {
    copies = null;
    force();
  }

  /** Takes over what was offered. */
  void pollCopies() {
    OneToOneRingBuffer queue = copies;
    if (queue != null) {
      queue.read(copyHandler);
    }
  }

  private void onCopy(int type, MutableDirectBuffer buffer, int index, int length) {
    if (copy.wrap(buffer, index, length).isWhole()) {
      takeOver(copy, buffer, index, length);
    }
  }

  /**
   * Another node's service said it, which is as good. The first that comes is one that this log
   * has, too: if they are the same, so is all before them, as both were made by the same record.
   * Else all is compared.
   */
  void takeOver(OutputRecord output, DirectBuffer buffer, int offset, int length) {
    long position = output.position();
    long last = journal.lastSequence();
    if (!isCompared && position <= last) {
      copied = isKnown(buffer, offset, length, position) ? position : end;
      isCompared = true;
      return;
    }
    boolean isFirst = position == firstToTakeOver && position > last + 1;
    if (isFirst) {
      beginBehind(position - 1, output.epoch());
    } else if (position != copied(position) + 1) {
      return; // it is known, or one before it was lost on the way and is asked for again
    }
    keep(buffer, offset, length, position);
    copied = position;
    isCompared = true;
  }

  private void keep(DirectBuffer buffer, int offset, int length, long position) {
    if (position <= journal.lastSequence() && !isKnown(buffer, offset, length, position)) {
      closeFormer();
      journal.cut(position - 1);
    }
    if (position > journal.lastSequence()) {
      closeFormer();
      journal.append(buffer, offset, length);
    }
  }

  private boolean isKnown(DirectBuffer buffer, int offset, int length, long position) {
    if (position < journal.firstSequence()) {
      return true; // it was let go
    }
    if (former == null) {
      former = journal.cursor(position);
    } else if (former.sequence() + 1 != position) {
      former.seek(position);
    }
    if (!former.next() || former.length() != length) {
      return false;
    }
    known.wrap(former.buffer(), former.offset(), length);
    made.wrap(buffer, offset, length);
    boolean isSame = known.equals(made);
    if (position == journal.lastSequence()) {
      closeFormer(); // an idle cursor would keep its segment on disk after it is pruned
    }
    return isSame;
  }

  private void closeFormer() {
    if (former != null) {
      former.close();
      former = null;
    }
  }

  /**
   * The last output that was made since the start: what is behind it may yet turn out to be of
   * another history. Any thread.
   */
  long end() {
    return end;
  }

  /** Where the other node's log begins: what is missing before that, nobody has. Any thread. */
  public void firstToTakeOver(long position) {
    firstToTakeOver = position;
  }

  /**
   * Up to where this log is known to be as good as another node's. Of what the process found here,
   * and has not compared yet, the last that matters is to come first. Any thread.
   */
  public long copied(long position) {
    long found = Math.min(journal.lastSequence(), position);
    return isCompared || found <= end ? Math.max(end, copied) : Math.max(end, found - 1);
  }

  /** The first one that is kept. Any thread. */
  public long first() {
    return journal.firstSequence();
  }

  /** Reads from a position on. Any thread. */
  JournalCursor cursor(long position) {
    return journal.cursor(position);
  }

  /** Forces what is there. Any thread but this one. */
  void force() {
    journal.forceUpTo(journal.lastSequence());
  }

  void close() {
    closeFormer();
  }
}
