package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Stores a service's outputs in a separate journal, so that subscribers can request what they have
 * missed (O4).
 *
 * <p>The outputs of one duty cycle are collected in a pack, which {@link #flush} appends.
 *
 * <p>After a restart, replay produces the same outputs again, and each one is compared with the
 * log. A difference is possible after a power failure. The log is then truncated at the first
 * output that differs. Used on the apply thread unless a method states otherwise.
 */
public final class OutputLog {
  private static final int COPIES_CAPACITY = 1 << 20;
  private static final int COPY = 1;

  private final Journal journal;
  private final OutputRecord copy = new OutputRecord();
  private final MessageHandler copyHandler = this::onCopy;
  private final UnsafeBuffer known = new UnsafeBuffer(0, 0);
  private final UnsafeBuffer made = new UnsafeBuffer(0, 0);
  private final OutputPackWriter pack = new OutputPackWriter(PackLayout.MAX_LENGTH);
  private boolean isPacking;
  private JournalCursor former;
  private volatile long end;
  private volatile long copied;
  private volatile long firstCopyPosition;

  /**
   * Whether the outputs that were in the log at startup have been verified, either against another
   * node's log or by replay.
   */
  private volatile boolean isCompared;

  /**
   * The outputs received from another node's log. They are queued because only the apply thread may
   * append. The field is null if no copying is in progress.
   */
  private volatile OneToOneRingBuffer copies;

  /**
   * Creates a log on a journal that holds only outputs. The caller remains responsible for closing
   * the journal.
   */
  public OutputLog(Journal journal) {
    this.journal = journal;
  }

  /**
   * Positions the log at the state's last output. Call this at startup and after a snapshot is
   * installed.
   */
  void start(OutputStreams streams) {
    closeFormer();
    long position = streams.position();
    if (position > journal.lastSequence()) {
      resetAfter(position, streams.lastEpoch());
    }
    end = position;
    copied = position;
    isCompared = true;
  }

  private void resetAfter(long position, long epoch) {
    journal.resetTo(historyUpTo(position, epoch));
  }

  /**
   * Returns the epoch table for an output log that starts after {@code position}. The earlier
   * epochs are unknown, so the table assigns all earlier positions to {@code epoch}.
   */
  public static EpochTable historyUpTo(long position, long epoch) {
    EpochTable history = new EpochTable();
    history.restore(epoch, 1);
    history.restoreEnd(position);
    return history;
  }

  /**
   * Sets whether outputs are stored in packs. They must not be while the node could be rolled back
   * to a build that cannot read packs.
   */
  void isPacking(boolean value) {
    isPacking = value;
  }

  /** Adds an output that the service has published. It is in the log after {@link #flush}. */
  void append(OutputRecord output) {
    long position = output.position();
    if (!isPacking || !output.isPackable() || position <= journal.lastSequence()) {
      flush();
      keep(output.encode(), 0, output.recordLength(), position);
      end = position;
    } else if (!pack.add(output)) {
      flush();
      pack.add(output);
    }
  }

  /** Returns whether every added output is in the log. */
  boolean isFlushed() {
    return pack.isEmpty();
  }

  /** Appends the collected outputs. */
  void flush() {
    if (!pack.isEmpty()) {
      closeFormer();
      journal.append(pack);
      end = pack.lastSequence();
      pack.clear();
    }
  }

  /**
   * Queues an output that was copied from another node's log. A node that installs a snapshot needs
   * such copies, because it never applies the records that produced those outputs. Returns false if
   * the queue is full. Call this on the sequencing thread.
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

  /**
   * Finishes copying outputs from another node's log: releases the queue and fsyncs this log. Call
   * this on the sequencing thread.
   */
  public void endCopies() {
    copies = null;
    force();
  }

  /** Appends the queued outputs that were copied from another node's log. */
  void pollCopies() {
    OneToOneRingBuffer queue = copies;
    if (queue != null) {
      queue.read(copyHandler);
    }
  }

  private void onCopy(int type, MutableDirectBuffer buffer, int index, int length) {
    if (copy.tryWrap(buffer, index, length)) {
      appendCopy(copy, buffer, index, length);
    }
  }

  /**
   * Appends an output that was copied from another node's log.
   *
   * <p>The first copied output may be one that this log already has. If the two versions match, all
   * earlier outputs match too, because the same record produced both versions. If they differ, all
   * unverified outputs in this log are copied again and compared.
   */
  void appendCopy(OutputRecord output, DirectBuffer buffer, int offset, int length) {
    long position = output.position();
    long last = journal.lastSequence();
    if (!isCompared && position <= last) {
      copied = isKnown(buffer, offset, length, position) ? position : end;
      isCompared = true;
      return;
    }
    boolean isFirst = position == firstCopyPosition && position > last + 1;
    if (isFirst) {
      resetAfter(position - 1, output.epoch());
    } else if (position != copied(position) + 1) {
      return; // a duplicate, or an earlier copy was lost and will be requested again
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
      return true; // already pruned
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
   * Returns the position of the last output produced since startup. Later outputs in the log may
   * still turn out to belong to a different history. Thread-safe.
   */
  long end() {
    return end;
  }

  /**
   * Sets the first position that is available in the log from which outputs are being copied.
   * Earlier outputs cannot be copied. Thread-safe.
   */
  public void firstCopyPosition(long position) {
    firstCopyPosition = position;
  }

  /**
   * Returns the position after which outputs must be copied from another node's log. If this log
   * has unverified outputs from before the restart, the result is lowered by one. The caller then
   * fetches an output that this log already has, so that the two can be compared. Thread-safe.
   *
   * @param position the position of the last output that the snapshot covers.
   */
  public long copied(long position) {
    long found = Math.min(journal.lastSequence(), position);
    return isCompared || found <= end ? Math.max(end, copied) : Math.max(end, found - 1);
  }

  /** Returns the position of the first retained output. Thread-safe. */
  public long first() {
    return journal.firstSequence();
  }

  /** Opens a cursor at a position. Thread-safe. */
  JournalCursor cursor(long position) {
    return journal.cursor(position);
  }

  /** Fsyncs the log. Do not call this on the apply thread. */
  void force() {
    journal.forceUpTo(journal.lastSequence());
  }

  void close() {
    closeFormer();
  }
}
