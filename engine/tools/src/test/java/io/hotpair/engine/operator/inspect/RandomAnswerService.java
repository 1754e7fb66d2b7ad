package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.MutableDirectBuffer;

/** A deliberately nondeterministic service, whose 50th answer is random. */
public final class RandomAnswerService implements ReplicatedService {
  private static final int RANDOM_ONE = 50;

  private long count;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    count++;
    answer.putLong(0, count == RANDOM_ONE ? ThreadLocalRandom.current().nextLong() : count);
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return count;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    throw new UnsupportedOperationException();
  }
}
