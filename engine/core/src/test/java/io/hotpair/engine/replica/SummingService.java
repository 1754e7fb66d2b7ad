package io.hotpair.engine.replica;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.time.Duration;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Adds a step for each operation, and answers and publishes the sum. */
public final class SummingService implements ReplicatedService {
  private final long[] steps;
  private final UnsafeBuffer sum = new UnsafeBuffer(new byte[Long.BYTES]);
  private Outputs outputs;
  private int version = 1;

  /** Creates a build that has one step for each of its service versions. */
  public SummingService(long... steps) {
    this.steps = steps.clone();
  }

  /** Submits an operation to a replica's cluster, and returns the answer. */
  public static long add(Replica replica) {
    try (var client = replica.client()) {
      return client.submit(new byte[1], Duration.ofMinutes(2)).join().buffer().getLong(0);
    }
  }

  @Override
  public int rulesVersion() {
    return steps.length;
  }

  @Override
  public void onRulesVersion(int next) {
    version = next;
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs("sums");
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    sum.putLong(0, sum.getLong(0) + steps[version - 1]);
    outputs.buffer().putLong(0, sum.getLong(0));
    outputs.toStream(1, Long.BYTES);
    answer.putLong(0, sum.getLong(0));
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    output.frame(sum, 0, Long.BYTES);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((buffer, offset, length) -> sum.putLong(0, buffer.getLong(offset)));
  }
}
