package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class WorkloadTest {
  @Test
  void shouldMakeOperationsOfTheExactSize() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[8192]);
    for (int size : new int[] {48, 64, 100, 1024, 4096}) {
      assertEquals(size, Workload.of(size, 1).next(buffer, 0));
    }
  }
}
