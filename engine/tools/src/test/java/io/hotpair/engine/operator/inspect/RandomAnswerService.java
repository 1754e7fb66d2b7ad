package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.service.Operation;
import io.hotpair.testing.NoSnapshots;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.MutableDirectBuffer;

/** A deliberately nondeterministic service, whose 50th answer is random. */
public final class RandomAnswerService implements NoSnapshots {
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
}
