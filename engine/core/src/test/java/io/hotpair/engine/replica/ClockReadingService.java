package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;

/** A non-deterministic service. It counts operations, and reads a clock during one operation. */
final class ClockReadingService implements ReplicatedService {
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

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    throw new UnsupportedOperationException();
  }
}
