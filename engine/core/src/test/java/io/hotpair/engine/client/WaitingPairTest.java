package io.hotpair.engine.client;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.PairHarness;
import io.hotpair.samples.TallyService;
import io.hotpair.testing.AnswerCounter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * If the cluster is not serving, a running node reports the reason to clients, so that users need
 * not debug the network.
 */
@Tag("slow")
class WaitingPairTest {

  @TempDir private Path directory;

  private static HotpairClient connect(Settings settings) {
    return HotpairClient.connect(
        new ClientContext().settings(settings).listener(new AnswerCounter()));
  }

  @Test
  void shouldNameTheMissingNodeAndServeOnceItStarts() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.start(0);
      try (HotpairClient client = connect(pair.settings(0))) {
        await("the client receives the reason", client::poll, () -> client.standstill() != null);
        String why = client.standstill();
        assertTrue(why.startsWith("FIRST_START_INCOMPLETE: ") && why.contains("node 1"), why);
        IllegalStateException refusal =
            assertThrows(IllegalStateException.class, () -> client.awaitOpen(0));
        assertTrue(refusal.getMessage().endsWith(why), refusal.getMessage());

        pair.start(1);
        client.awaitOpen(20_000);
        assertNull(client.standstill());
      }
    }
  }

  @Test
  void shouldReportTheStallToSubscribers() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.start(0);
      FollowerContext context =
          new FollowerContext().settings(pair.settings(0)).streamName("any").listener(out -> {});
      try (StreamFollower follower = StreamFollower.follow(context)) {
        await(
            "the client receives the reason", follower::poll, () -> follower.standstill() != null);
        String why = follower.standstill();
        assertTrue(why.startsWith("FIRST_START_INCOMPLETE: ") && why.contains("node 1"), why);
        assertFalse(follower.isConnected());
      }
    }
  }

  @Test
  void shouldReportAWrongClusterName() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.startAll();
      Settings others = pair.settings(0).with(Setting.CLUSTER, "others");
      try (HotpairClient client = connect(others)) {
        await("the client receives the reason", client::poll, () -> client.standstill() != null);
        String name = pair.settings(0).get(Setting.CLUSTER);
        assertEquals(
            "no cluster 'others' was found, but cluster '"
                + name
                + "' is at this address. To use it, set hotpair.cluster to that name",
            client.standstill());
        assertFalse(client.isOpen());
      }
    }
  }
}
