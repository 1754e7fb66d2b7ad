package io.hotpair.benchmarks.system;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import org.agrona.MutableDirectBuffer;

/**
 * Counts operations, and publishes each operation to an owner and on a stream. Comparing this
 * service with its superclass shows the cost of two outputs.
 */
public final class PublishingService extends CountingService {
  /** The owner id of the client that offers the operations. */
  static final long OWNER = 1;

  private Outputs outputs;

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs("operations");
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    int length = operation.length();
    outputs.buffer().putBytes(0, operation.buffer(), operation.offset(), length);
    outputs.toOwner(OWNER, length);
    outputs.toStream(1, length);
    return super.onOperation(operation, answer);
  }
}
