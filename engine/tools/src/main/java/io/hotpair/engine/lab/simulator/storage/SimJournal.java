package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFlyweight;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A journal over a {@link SimDisk}, for one incarnation of a node. */
public final class SimJournal implements Journal {
  private final SimDisk disk;
  private final CrashPoints points;
  private final Runnable forcing;
  private final EpochTable epochs = new EpochTable();
  private final RecordFlyweight record = new RecordFlyweight();
  private final List<SimCursor> cursors = new ArrayList<>();
  private JournalException corruption;
  private boolean isBroken;

  /**
   * Recovers the journal from the disk.
   *
   * @param isForcedAtOpening whether to fsync the recovered records, as a correct node must (P9).
   *     Only an injected bug passes false.
   * @param forcing the action that performs every later fsync.
   */
  public SimJournal(SimDisk disk, CrashPoints points, boolean isForcedAtOpening, Runnable forcing) {
    this.disk = disk;
    this.points = points;
    this.forcing = forcing;
    disk.recover();
    begin(disk.epochsBefore());
    UnsafeBuffer view = new UnsafeBuffer(0, 0);
    for (long sequence = disk.first(); sequence <= disk.last(); sequence++) {
      byte[] bytes = disk.bytes(sequence);
      view.wrap(bytes);
      epochs.onRecord(record.wrap(view, 0, bytes.length).epoch(), sequence);
    }
    if (isForcedAtOpening) {
      disk.force();
    }
  }

  private void begin(EpochTable before) {
    epochs.cut(0);
    for (int i = 0; i < before.size(); i++) {
      epochs.restore(before.epochAt(i), before.firstSequenceAt(i));
    }
    epochs.restoreEnd(before.lastSequence());
  }

  @Override
  public long firstSequence() {
    return disk.first();
  }

  @Override
  public long lastSequence() {
    return disk.last();
  }

  @Override
  public EpochTable epochs() {
    return epochs;
  }

  @Override
  public void append(DirectBuffer buffer, int offset, int length) {
    points.pass();
    if (disk.isFull() || isBroken) {
      isBroken = true;
      throw new JournalException("the simulated disk is full");
    }
    record.wrap(buffer, offset, length);
    if (record.sequence() != disk.last() + 1 || record.epoch() < epochs.lastEpoch()) {
      throw new IllegalArgumentException(
          "record " + record.sequence() + " of epoch " + record.epoch() + " does not follow");
    }
    epochs.onRecord(record.epoch(), record.sequence());
    disk.append(buffer, offset, length);
    points.spend(disk.takesNs());
    points.pass();
  }

  @Override
  public void cut(long lastSequence) {
    if (lastSequence < disk.first() - 1 || lastSequence > disk.last()) {
      throw new IllegalArgumentException("cut behind " + lastSequence);
    }
    points.pass();
    disk.cut(lastSequence);
    epochs.cut(lastSequence);
    for (SimCursor cursor : cursors) {
      cursor.isCut |= cursor.sequence > lastSequence;
    }
    points.spend(disk.takesNs());
    points.pass();
  }

  @Override
  public void force() {
    points.pass();
    points.spend(disk.takesNs());
    forcing.run();
    points.pass();
  }

  @Override
  public void forceUpTo(long sequence) {
    disk.forceUpTo(sequence);
  }

  @Override
  public void prune(long upToSequence) {
    long upTo = Math.min(upToSequence, disk.last());
    if (upTo >= disk.first()) {
      disk.prune(upTo + 1, epochs.upTo(upTo));
    }
  }

  @Override
  public void resetTo(EpochTable history) {
    if (history.lastSequence() <= disk.last()) {
      throw new IllegalArgumentException("a snapshot that is not ahead of the journal");
    }
    points.pass();
    disk.resetTo(history.copy());
    begin(history);
    points.spend(disk.takesNs());
    points.pass();
  }

  @Override
  public JournalCursor cursor(long fromSequence) {
    if (fromSequence < disk.first() || fromSequence > disk.last() + 1) {
      throw new IllegalArgumentException("cursor from " + fromSequence);
    }
    SimCursor cursor = new SimCursor(fromSequence);
    cursors.add(cursor);
    return cursor;
  }

  @Override
  public JournalException corruption() {
    return disk.corruptAt() == 0 ? null : corruption;
  }

  @Override
  public void close() {
    cursors.clear();
  }

  private final class SimCursor implements JournalCursor {
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private long next;
    private long sequence;
    private boolean isCut;

    SimCursor(long next) {
      this.next = next;
    }

    @Override
    public boolean next() {
      if (isCut) {
        throw new JournalException("the journal was cut before this cursor");
      }
      if (next > disk.last()) {
        return false;
      }
      if (next < disk.first()) {
        throw new JournalException("record " + next + " was pruned");
      }
      if (next == disk.corruptAt()) {
        corruption = JournalException.ofCorruption("record " + next + " is corrupt", null);
        throw corruption;
      }
      buffer.wrap(disk.bytes(next));
      sequence = next++;
      return true;
    }

    @Override
    public void seek(long to) {
      next = to;
    }

    @Override
    public long sequence() {
      return sequence;
    }

    @Override
    public DirectBuffer buffer() {
      return buffer;
    }

    @Override
    public int offset() {
      return 0;
    }

    @Override
    public int length() {
      return buffer.capacity();
    }

    @Override
    public void close() {
      cursors.remove(this);
    }
  }
}
