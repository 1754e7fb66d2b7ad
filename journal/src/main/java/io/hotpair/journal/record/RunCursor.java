package io.hotpair.journal.record;

import io.hotpair.journal.sbe.RecordKind;
import org.agrona.DirectBuffer;

/**
 * Visits the records of a {@linkplain RunLayout run}. The accessors refer to the current one. Not
 * thread-safe. It does not allocate.
 */
public final class RunCursor implements RecordFields {
  private RecordFields run;
  private int index;
  private int payloadOffset;
  private int payloadLength;

  /** Moves to a run's record with the given index, from 0. */
  public RunCursor wrap(RecordFields next, int wanted) {
    run = next;
    index = 0;
    payloadOffset = run.payloadOffset();
    payloadLength = run.payloadLength();
    while (index < wanted && next()) {
      // next() does the work
    }
    return this;
  }

  /** Moves to the next record, and returns false if there is none. */
  public boolean next() {
    if (++index >= run.count()) {
      return false;
    }
    int header = payloadEnd();
    payloadLength = RunLayout.payloadLength(run.buffer(), header);
    payloadOffset = header + RunLayout.headerLength(payloadLength);
    return true;
  }

  /** Returns the number of records before the current one. */
  public int index() {
    return index;
  }

  /** Returns whether the cursor has passed the last record. */
  public boolean isAtEnd() {
    return index >= run.count();
  }

  int payloadEnd() {
    return payloadOffset + payloadLength;
  }

  @Override
  public RecordKind kind() {
    return run.kind();
  }

  @Override
  public long epoch() {
    return run.epoch();
  }

  @Override
  public long sequence() {
    return run.sequence() + index;
  }

  @Override
  public long timestampNs() {
    return run.timestampNs();
  }

  @Override
  public long sessionId() {
    return run.sessionId();
  }

  @Override
  public long clientSequence() {
    return run.clientSequence() + index;
  }

  @Override
  public DirectBuffer buffer() {
    return run.buffer();
  }

  @Override
  public int payloadOffset() {
    return payloadOffset;
  }

  @Override
  public int payloadLength() {
    return payloadLength;
  }
}
