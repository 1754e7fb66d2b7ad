package io.hotpair.benchmarks.micro;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures journal appends and reads. */
@State(Scope.Thread)
public class JournalBenchmark extends NanosBenchmark {
  private static final int RECORDS = 100_000;

  /** The payload length in bytes. */
  @Param({"64", "256", "1024"})
  public int size;

  private final RecordWriter writer = new RecordWriter();
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[4096]);
  private TemporaryJournal written;
  private TemporaryJournal filled;
  private JournalCursor cursor;
  private long sequence;

  /**
   * Creates one journal for appends and one for reads. This runs once per trial, so that its
   * allocations are not attributed to records.
   */
  @Setup(Level.Trial)
  public void setUp() {
    filled = new TemporaryJournal(1);
    for (sequence = 0; sequence < RECORDS; ) {
      append(filled);
    }
    cursor = filled.journal().cursor(1);
    written = new TemporaryJournal(0);
    sequence = 0;
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    cursor.close();
    written.close();
    filled.close();
  }

  private void append(TemporaryJournal to) {
    sequence++;
    int length = writer.encode(record, 0, RecordKind.OPERATION, 1, sequence, size);
    writer.stamp(1, sequence, sequence).seal();
    to.journal().append(record, 0, length);
  }

  /** Timestamps, checksums and appends one record. */
  @Benchmark
  public void append() {
    append(written);
  }

  /**
   * Reads the next record. At the end of the journal, it allocates a new cursor and starts again.
   */
  @Benchmark
  public long read() {
    if (!cursor.next()) {
      cursor.close();
      cursor = filled.journal().cursor(1);
      cursor.next();
    }
    return cursor.sequence();
  }
}
