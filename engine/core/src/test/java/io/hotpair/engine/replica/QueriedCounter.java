package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.testing.LongStateService;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Counts operations. A query is one byte, which is either {@link #COUNT} or selects a way to fail.
 */
final class QueriedCounter extends LongStateService {
  static final byte COUNT = 0;
  static final byte THROW = 1;
  static final byte TOO_LONG = 2;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    answer.putLong(0, ++state);
    return Long.BYTES;
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    byte what = query.getByte(offset);
    if (what == THROW) {
      throw new IllegalStateException("no such thing");
    }
    answer.putLong(0, state);
    return what == TOO_LONG ? MAX_ANSWER_LENGTH + 1 : Long.BYTES;
  }

  @Override
  public long digest() {
    return state;
  }
}
