package io.hotpair.kit;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.LongStateService;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Counts operations. It returns the count, and publishes it on a stream and to one owner. */
final class LedgerService extends LongStateService {
  static final String STREAM = "entries";
  static final long OWNER = 7;

  private Outputs outputs;

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (operation.length() == 0) {
      throw new IllegalArgumentException("an empty entry");
    }
    state++;
    outputs.buffer().putLong(0, state);
    outputs.toStream(1, Long.BYTES);
    outputs.buffer().putLong(0, state);
    outputs.toOwner(OWNER, Long.BYTES);
    answer.putLong(0, state);
    return Long.BYTES;
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    answer.putLong(0, state);
    return Long.BYTES;
  }
}
