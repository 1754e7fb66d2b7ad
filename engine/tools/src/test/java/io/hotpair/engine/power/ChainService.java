package io.hotpair.engine.power;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.testing.LongStateService;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Answers with its state, and publishes it: the number of operations, and a hash of them all. */
public final class ChainService extends LongStateService {
  static final String STREAM = "chain";
  private static final int OUTPUT_BYTES = 400;

  private Outputs outputs;
  private int lastLossCause = -1;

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
  public void onHistoryLoss(HistoryLoss loss) {
    lastLossCause = LastLoss.codeOf(loss.cause());
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    answer.putInt(0, lastLossCause);
    return Integer.BYTES;
  }

  @Override
  public long digest() {
    return state;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    super.writeSnapshot(output);
    output.frame(new UnsafeBuffer(new byte[] {(byte) lastLossCause}), 0, 1);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    super.readSnapshot(input);
    input.poll((frame, offset, length) -> lastLossCause = frame.getByte(offset));
  }
}
