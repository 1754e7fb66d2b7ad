package io.hotpair.docs;

import io.hotpair.benchmarks.system.CountingService;
import io.hotpair.engine.service.OperationGenerator;
import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A stand-in for a reader's own service. Its jar declares everything that the commands need. */
public final class SampleEngine extends CountingService implements OperationGenerator {
  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    operation.putLong(0, random.nextLong());
    return Long.BYTES;
  }

  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    answer.putBytes(0, query, offset, length);
    return length;
  }
}
