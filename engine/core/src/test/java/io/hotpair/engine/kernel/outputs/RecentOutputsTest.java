package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.journal.record.OutputRecord;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentOutputsTest {
  private final RecentOutputs recent = new RecentOutputs();

  private static OutputRecord output(long n, int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(n).nextBytes(bytes);
    return new OutputRecord()
        .at(-1, n + 1, n)
        .causedBy(n + 2, n + 3, n + 4)
        .after(n + 5, n + 6, n + 7)
        .payload(bytes, 0, length);
  }

  private static UnsafeBuffer encoded(OutputRecord output) {
    return new UnsafeBuffer(output.encode(), 0, output.recordLength());
  }

  @ParameterizedTest
  @CsvSource({"0, 16384", "1000, 1048", "1024, 1024", "60000, 17"})
  void shouldKeepExactlyTheLatestOutputsThatFit(int length, int kept) {
    assertNull(recent.get(1));
    int last = kept + kept / 2;
    for (int n = 1; n <= last; n++) {
      recent.put(output(n, length));
    }

    for (int n = 1; n <= last - kept; n++) {
      assertNull(recent.get(n));
    }
    for (int n = last - kept + 1; n <= last; n++) {
      assertEquals(encoded(output(n, length)), encoded(recent.get(n)));
    }
    assertNull(recent.get(last + 1));
  }
}
