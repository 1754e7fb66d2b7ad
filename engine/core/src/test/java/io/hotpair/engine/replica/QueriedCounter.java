package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Counts operations. A query is one byte, which is either {@link #COUNT} or selects a way to fail.
 */
final class QueriedCounter implements ReplicatedService {
  static final byte COUNT = 0;
  static final byte THROW = 1;
  static final byte TOO_LONG = 2;

  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
  private long count;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    answer.putLong(0, ++count);
    return Long.BYTES;
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    byte what = query.getByte(offset);
    if (what == THROW) {
      throw new IllegalStateException("no such thing");
    }
    answer.putLong(0, count);
    return what == TOO_LONG ? MAX_ANSWER_LENGTH + 1 : Long.BYTES;
  }

  @Override
  public long digest() {
    return count;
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
