package io.hotpair.engine.power;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.LongStateService;
import org.agrona.MutableDirectBuffer;

/** Answers with its state, and publishes it: the number of operations, and a hash of them all. */
public final class ChainService extends LongStateService {
  static final String STREAM = "chain";
  private static final int OUTPUT_BYTES = 400;

  private Outputs outputs;

  static long count(long state) {
    return state >>> Integer.SIZE;
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    int hash = (int) state * 1_000_003 + operation.buffer().getInt(operation.offset());
    state = ((count(state) + 1) << Integer.SIZE) | Integer.toUnsignedLong(hash);
    outputs.buffer().setMemory(0, OUTPUT_BYTES, (byte) 7);
    outputs.buffer().putLong(0, state);
    outputs.toStream(1, OUTPUT_BYTES);
    answer.putLong(0, state);
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return state;
  }
}
