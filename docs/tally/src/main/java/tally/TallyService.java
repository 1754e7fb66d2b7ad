package tally;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Adds the number in each operation to a tally, and answers with the tally. */
final class TallyService implements ReplicatedService {
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
  private long tally;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (operation.length() < Long.BYTES) {
      return 0; // A client can send anything. An empty answer rejects the operation.
    }
    tally += operation.buffer().getLong(operation.offset());
    answer.putLong(0, tally);
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return tally;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    frame.putLong(0, tally);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> tally = buffer.getLong(offset));
  }
}
