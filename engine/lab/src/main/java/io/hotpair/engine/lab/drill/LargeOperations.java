package io.hotpair.engine.lab.drill;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SourceFilter;
import org.agrona.MutableDirectBuffer;

/**
 * Inserts operations that fill a datagram, because a light load of small operations would pass an
 * MTU black hole. They consist of zeros, which the sample services reject without changing their
 * state.
 */
final class LargeOperations extends SourceFilter {
  private static final int INTERVAL = 50;
  private static final int LENGTH = 1400;

  private final int length;
  private long count;

  LargeOperations(OperationSource source, int maxLength) {
    super(source);
    length = Math.min(LENGTH, maxLength);
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    if (++count % INTERVAL != 0) {
      return source.next(into, offset);
    }
    into.setMemory(offset, length, (byte) 0);
    return length;
  }

  @Override
  public int longest() {
    return Math.max(length, source.longest());
  }
}
