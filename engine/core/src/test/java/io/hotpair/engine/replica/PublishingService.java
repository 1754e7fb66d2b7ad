package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.EmptySnapshots;
import org.agrona.MutableDirectBuffer;

/**
 * Publishes each operation's value to its owner and on a stream. An operation consists of two
 * longs.
 */
final class PublishingService implements EmptySnapshots {
  static final String STREAM = "cries";
  private Outputs outputs;

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs("silence", STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    long owner = operation.buffer().getLong(operation.offset());
    long value = operation.buffer().getLong(operation.offset() + Long.BYTES);
    outputs.buffer().putLong(0, value);
    outputs.toOwner(owner, Long.BYTES);
    outputs.buffer().putLong(0, value);
    outputs.toStream(2, Long.BYTES);
    return 0;
  }
}
