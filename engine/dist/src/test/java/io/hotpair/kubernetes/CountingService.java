package io.hotpair.kubernetes;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Answers with the number of operations that it has applied, and throws at a negative quantity. */
public final class CountingService implements ReplicatedService {
  private long state;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    answer.putLong(0, ++state);
    if (operation.buffer().getLong(operation.offset()) < 0) {
      throw new IllegalArgumentException("negative quantity");
    }
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return state;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    frame.putLong(0, state);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((frame, offset, length) -> state = frame.getLong(offset));
  }
}
