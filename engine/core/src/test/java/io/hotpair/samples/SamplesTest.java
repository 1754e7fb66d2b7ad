package io.hotpair.samples;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.replica.PairHarness;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SamplesTest {
  @TempDir Path directory;

  @Test
  void shouldOpenTheGatewayOnThePrimary() {
    GatewaySwitch gateway = new GatewaySwitch();
    try (PairHarness pair = new PairHarness(directory, "multicast", 1, TallyService::new)) {
      pair.start(0, gateway);
      await("the gateway is open", gateway::isOpen);
      assertEquals(0, pair.primary());
    }
  }

  @Test
  @Tag("slow")
  void shouldAnswerInProcessOperationsOnThePrimary() {
    // The sample starts the cluster's only node, which becomes the primary.
    try (PairHarness pair = new PairHarness(directory, "multicast", 1, TallyService::new)) {
      assertEquals(5_000, EmbedSample.run(pair.settings(0), 5_000));
    }
  }

  @Test
  @Tag("slow")
  void shouldStartAClusterAsTheReadmeShows() {
    Settings common =
        Settings.defaults()
            .with(Setting.NODES, "0=127.0.0.1")
            .with(Setting.WARM_UP, "off")
            .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow());
    byte[] seven =
        ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(7).array();
    assertEquals(
        7,
        StartSample.run(
            common
                .with(Setting.DIR, directory.resolve("watchdog"))
                .with(Setting.REGISTER_CREATE, true),
            common.with(Setting.DIR, directory.resolve("node")).with(Setting.NODE_ID, 0),
            seven));
  }
}
