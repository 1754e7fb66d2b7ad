package io.hotpair.engine.internal.rehearsal;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;

/** Keeps the last operation and answers with it: a rehearsal is about the node, not the engine. */
final class RehearsedService implements ReplicatedService {
  /** Length of an operation, and of its answer, in bytes: that of a small order. */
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
