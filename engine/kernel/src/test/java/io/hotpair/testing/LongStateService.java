package io.hotpair.testing;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.concurrent.UnsafeBuffer;

/** A service whose state is one number. */
public abstract class LongStateService implements ReplicatedService {
  protected long state;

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
