package io.hotpair.engine.internal.storage;

import io.hotpair.journal.writer.SegmentedJournal;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Fsyncs the journal in the background, after a number of records or after a delay, whichever comes
 * first. The delay counts from the first unsynced record.
 *
 * <p>This bounds what is lost if all hosts lose power at once. Answers never wait for the fsync,
 * and are affected only by the extra disk load. An fsync can be slow, so this class runs on its own
 * thread.
 */
public final class PeriodicForce {
  private static final long LONGEST_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long SHORTEST_LOOK_NS = TimeUnit.MICROSECONDS.toNanos(50);
  private static final int LOOKS = 4;

  private final SegmentedJournal journal;
  private final long records;
  private final long intervalNs;
  private final NanoClock clock;
  private long forcedRecords;
  private long unforcedSinceNs;

  /**
   * Creates a task that fsyncs a journal.
   *
   * @param records the number of unsynced records that triggers an fsync, or 0 for no limit.
   * @param intervalNs the maximum time that a record stays unsynced, or 0 for no limit.
   */
  public PeriodicForce(SegmentedJournal journal, long records, long intervalNs, NanoClock clock) {

    this.journal = journal;
    this.records = records;
    this.intervalNs = intervalNs;
    this.clock = clock;
    unforcedSinceNs = clock.nanoTime();
  }

  /** Returns the interval at which to call {@link #doWork}. */
  public long lookIntervalNs() {
    long nanos = intervalNs == 0 ? LONGEST_LOOK_NS : intervalNs / LOOKS;
    return Math.max(SHORTEST_LOOK_NS, Math.min(LONGEST_LOOK_NS, nanos));
  }

  public int doWork() {
    long appended = journal.appendedRecords();
    assert appended >= forcedRecords : "a truncation does not lower the count of appended records";
    long nowNs = clock.nanoTime();
    if (appended == forcedRecords) {
      unforcedSinceNs = nowNs;
      return 0;
    }
    boolean isFull = records > 0 && appended - forcedRecords >= records;
    boolean isTime = intervalNs > 0 && nowNs - unforcedSinceNs >= intervalNs;
    if (!isFull && !isTime) {
      return 0;
    }
    journal.forceAppended();
    // Records that were appended during the fsync count as unsynced since the start of the fsync.
    forcedRecords = appended;
    unforcedSinceNs = nowNs;
    return 1;
  }
}
