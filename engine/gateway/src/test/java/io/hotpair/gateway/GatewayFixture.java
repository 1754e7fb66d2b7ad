package io.hotpair.gateway;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.ClusterProbe;
import io.hotpair.engine.config.Setting;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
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

  /** Expects a subscriber's token to be refused for this number, or in rare cases a later one. */
  void expectWrongToken(String user, String token, long next) throws IOException {
    try (ClientDriver driver = ClientDriver.launch(pair.settings(), Throwable::printStackTrace);
        ClusterProbe probe = ClusterProbe.start(pair.settings(), driver)) {
      Await.THREADS.until(() -> "an epoch", probe::poll, () -> probe.epoch() > 0);
      long bits = HistoryToken.parse(token).orElseThrow();
      long last =
          LongStream.range(next - 1, next + 9)
              .filter(n -> HistoryToken.isOfAnotherOutput(bits, probe.lineage(), n, probe.epoch()))
              .findFirst()
              .orElseThrow();
      gateway.logIn(user, token, last + 1).expect("rejected S");
      gateway.awaitLogged("does not have this cluster's token of message " + last);
    }
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(gateway, pair);
  }
}
