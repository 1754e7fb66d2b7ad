package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigestLogTest {
  @ParameterizedTest
  @ValueSource(longs = {4, 6})
  void shouldKeepTheLatestMultiplesOfTheIntervalAndOneOtherDigest(long interval) {
    List<Capacity> missed = new ArrayList<>();
    Limit kept = new Capacities(any -> 2, missed::add).get(Capacity.KEPT_DIGESTS);
    DigestLog log = new DigestLog(interval, kept);
    long last = 3 * interval + 2;
    LongStream.rangeClosed(1, last).forEach(sequence -> log.put(sequence, 100 + sequence));

    assertEquals(
        List.of(2 * interval, 3 * interval, last),
        LongStream.rangeClosed(1, 2 * last)
            .filter(at -> log.digest(at) == 100 + at)
            .boxed()
            .toList());
    assertEquals(1, missed.size(), "only the first multiple was displaced");
  }
}
