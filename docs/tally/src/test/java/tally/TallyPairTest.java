package tally;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.kit.TestPair;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TallyPairTest {
  @RegisterExtension final TestPair pair = TestPair.of(TallyService::new);

  @Test
  void shouldLoseNothingWithThePrimary() {
    UnsafeBuffer one = new UnsafeBuffer(new byte[Long.BYTES]);
    one.putLong(0, 1);
    for (int tally = 1; tally <= 1_000; tally++) {
      if (tally == 500) {
        pair.awaitHot();
        pair.kill(pair.primary());
      }
      assertEquals(tally, pair.ask(one).getLong(0));
    }
  }
}
