package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.EmptySnapshots;
import org.agrona.MutableDirectBuffer;

/**
 * Counts the outputs of a linked component, whose values must be 1, 2, 3 and so on. Answers a
 * client with the count, or with -1 once a value has arrived out of order.
 */
final class CountingService implements EmptySnapshots {
  static final String SOURCE = "crier." + PublishingService.STREAM;
  private ServiceContext context;
  private long count;

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (context.link(operation.sessionId()).equals(SOURCE)) {
      long value = operation.buffer().getLong(operation.offset());
      boolean isNext = operation.length() == Long.BYTES && value == count + 1;
      count = count < 0 || !isNext ? -1 : value;
    }
    answer.putLong(0, count);
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return count;
  }
}
