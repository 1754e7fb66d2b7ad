package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;

import io.aeron.Aeron;
import io.aeron.driver.status.ReceiveChannelStatus;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.samples.TallyService;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when a node receives client traffic, by looking at the sockets of its media driver. */
@Tag("slow")
class HearingClientsTest {
  @TempDir private Path directory;

  private static boolean isHearing(PairHarness pair, int nodeId) {
    int port = Host.of(pair.settings(nodeId)).topology().ingressPort(nodeId);
    boolean[] isOpen = {false};
    try (Aeron aeron =
        Aeron.connect(
            new Aeron.Context().aeronDirectoryName(pair.replica(nodeId).driverDirectory()))) {
      aeron
          .countersReader()
          .forEach((counterId, typeId, key, label) ->
              isOpen[0] |=
                  typeId == ReceiveChannelStatus.RECEIVE_CHANNEL_STATUS_TYPE_ID
                      && label.contains(":" + port));
    }
    return isOpen[0];
  }

  @Test
  void shouldReceiveClientTrafficOnlyAsAMember() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.start(1);
      await("a node without a place is deaf", () -> !isHearing(pair, 1));
      pair.start(0);
      await("both nodes in their places", pair::isWhole);
      await("the primary hears", () -> isHearing(pair, pair.primary()));
      await("the hot node hears", () -> isHearing(pair, 1 - pair.primary()));
    }
  }
}
