package io.hotpair.benchmarks.system;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts operations. */
public class CountingService implements ReplicatedService {
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
  private long count;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    answer.putLong(0, ++count);
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    frame.putLong(0, count);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> count = buffer.getLong(offset));
  }
}
