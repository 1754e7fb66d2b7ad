package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.testing.NoSnapshots;
import org.agrona.MutableDirectBuffer;

/** A non-deterministic service. It counts operations, and reads a clock during one operation. */
final class ClockReadingService implements NoSnapshots {
  private final long clockReadAt;
  private long count;
  private long state;

  /** Creates a service that reads the clock during the operation with the given number. */
  ClockReadingService(long clockReadAt) {
    this.clockReadAt = clockReadAt;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    count++;
    state += count == clockReadAt ? System.nanoTime() : 1;
    answer.putLong(0, count);
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return state;
  }
}
