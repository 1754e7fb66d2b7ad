package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;

/**
 * A trivial service that stores and echoes the last operation. The warm-up exercises the node, not
 * the application.
 */
final class WarmUpService implements ReplicatedService {
  /** The length in bytes of each operation and answer, which is typical of a small order. */
  static final int LENGTH = 64;

  private final byte[] last = new byte[LENGTH];

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    operation.buffer().getBytes(operation.offset(), last);
    answer.putBytes(0, last);
    return LENGTH;
  }

  @Override
  public long digest() {
    return last[0];
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    throw new UnsupportedOperationException("the warm-up takes no snapshots");
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    throw new UnsupportedOperationException("the warm-up takes no snapshots");
  }
}
