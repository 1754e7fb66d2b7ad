package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.List;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;

/**
 * Stands in for the user's service in a scratch cluster. It has no state, and returns each
 * operation as the answer and as an output on each stream.
 */
public final class EchoService implements ReplicatedService {
  private static final int MIN_WORDS = 4;
  private static final int MAX_WORDS = 16;

  private final List<String> streams;
  private Outputs outputs;

  /** Creates the service. If there are no streams, the service declares no outputs. */
  public EchoService(List<String> streams) {
    this.streams = streams;
  }

  /** Generates an operation of the length of a typical order. */
  public static int generate(RandomGenerator random, MutableDirectBuffer operation) {
    int words = random.nextInt(MIN_WORDS, MAX_WORDS + 1);
    for (int i = 0; i < words; i++) {
      operation.putLong(i * Long.BYTES, random.nextLong());
    }
    return words * Long.BYTES;
  }

  @Override
  public void onStart(ServiceContext context) {
    if (!streams.isEmpty()) {
      outputs = context.outputs(streams.toArray(String[]::new));
    }
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    int length = operation.length();
    for (int stream = 1; stream <= streams.size(); stream++) {
      outputs.buffer().putBytes(0, operation.buffer(), operation.offset(), length);
      outputs.toStream(stream, length);
    }
    answer.putBytes(0, operation.buffer(), operation.offset(), length);
    return length;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    // There is no state.
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    // There is no state.
  }
}
