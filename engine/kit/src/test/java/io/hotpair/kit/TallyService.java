package io.hotpair.kit;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A minimal service that adds each operation's number to a tally, and answers with the tally. */
final class TallyService implements ReplicatedService {
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
  private long tally;

  TallyService() {
    this(0);
  }

  /** Creates a service with a different initial tally, so that its answers diverge. */
  TallyService(long tally) {
    this.tally = tally;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    tally += operation.buffer().getLong(operation.offset());
    answer.putLong(0, tally);
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    frame.putLong(0, tally);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((DirectBuffer buffer, int offset, int length) -> tally = buffer.getLong(offset));
  }
}
