package io.hotpair.kit;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts operations. It returns the count, and publishes it on a stream and to one owner. */
final class LedgerService implements ReplicatedService {
  static final String STREAM = "entries";
  static final long OWNER = 7;

  private Outputs outputs;
  private long count;

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (operation.length() == 0) {
      throw new IllegalArgumentException("an empty entry");
    }
    count++;
    outputs.buffer().putLong(0, count);
    outputs.toStream(1, Long.BYTES);
    outputs.buffer().putLong(0, count);
    outputs.toOwner(OWNER, Long.BYTES);
    answer.putLong(0, count);
    return Long.BYTES;
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    answer.putLong(0, count);
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    frame.putLong(0, count);
    output.frame(frame, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> count = buffer.getLong(offset));
  }
}
