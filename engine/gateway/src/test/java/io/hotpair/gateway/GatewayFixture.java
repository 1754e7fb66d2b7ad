package io.hotpair.gateway;

import io.hotpair.engine.config.Setting;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** A real cluster that runs {@link Totals}, behind a gateway. */
@Tag("slow")
abstract class GatewayFixture {
  @TempDir Path directory;
  TestPair pair;
  RunningGateway gateway;

  void start(Map<Setting, Object> settings) throws IOException {
    pair =
        TestPair.of(Totals::new)
            .set(Setting.DIR, directory.resolve("cluster"))
            .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US);
    settings.forEach(pair::set);
    gateway = new RunningGateway(pair.start().settings());
  }

  /** Adds 1 with each of these operations, and expects a total that equals the number. */
  static void count(NassauClient client, long first, long last) throws IOException {
    for (long number = first; number <= last; number++) {
      client.add(number, 1);
    }
    expectTotals(client, first, last);
  }

  static void expectTotals(NassauClient client, long first, long last) {
    LongStream.rangeClosed(first, last).forEach(total -> client.expect("K " + total));
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(gateway, pair);
  }
}
