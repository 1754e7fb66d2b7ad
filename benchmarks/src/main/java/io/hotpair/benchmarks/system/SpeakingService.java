package io.hotpair.benchmarks.system;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import org.agrona.MutableDirectBuffer;

/**
 * Counts operations, and says each of them unasked, to the owner who offers them all and on a
 * stream: so the difference to its parent is what two outputs cost.
 */
public final class SpeakingService extends CountingService {
  /** Whom it tells. */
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
