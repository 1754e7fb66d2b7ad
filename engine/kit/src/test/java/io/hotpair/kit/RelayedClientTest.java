package io.hotpair.kit;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.session.SessionName;
import io.hotpair.testing.Await;
import io.hotpair.testing.StrictListener;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a client that has its own key and a wrong address for the primary. From the start, it can
 * reach only the hot standby.
 */
@Tag("slow")
class RelayedClientTest implements StrictListener {
  private static final Await WAIT = Await.THREADS.within(Duration.ofMinutes(1));
  private static final long OWNER = LedgerService.OWNER;
  private static final int OPERATIONS = 2_000;

  @TempDir private Path directory;
  private long answered;
  private long queried;
  private long outputs;

  @Test
  void shouldServeAClientThatReachesOnlyTheHotStandby() throws IOException {
    Path clusterKey = directory.resolve("pair.key");
    KeyFile.write(clusterKey, List.of(KeyFile.newKey()));
    Path ownKey = directory.resolve("retail.key");
    KeyFile.write(ownKey, List.of("retail " + KeyFile.newKey()));
    Path clientKeys = directory.resolve("clients");
    Files.copy(ownKey, clientKeys, StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(clientKeys, KeyFile.digits(ownKey).get(0) + " " + OWNER);
    try (TestPair pair =
        SteadyPair.of(LedgerService::new)
            .set(Setting.CHANNEL, "unicast")
            .set(Setting.DIR, directory)
            .set(Setting.KEY_FILE, clusterKey)
            .set(Setting.CLIENT_KEYS, clientKeys)
            .start()) {
      int primary = pair.primary();
      ClientContext context =
          new ClientContext()
              .settings(pair.settings())
              .set(Setting.KEY_FILE, ownKey)
              .set(Setting.NODES, primary + "=127.0.0.9," + (1 - primary) + "=127.0.0.1")
              .sessionName(SessionName.of("gateway"))
              .owner(OWNER, output -> outputs++)
              .listener(this);
      try (HotpairClient client = HotpairClient.connect(context)) {
        client.awaitOpen(WAIT.timeout().toMillis());
        use(client);
        await(client, "the notice", () -> events(primary).contains("CLIENT_PATH_BROKEN"));
        assertContains(events(primary), "to the primary, node " + primary + ", is broken");
      }
      assertEquals(primary, pair.primary());
    }
  }

  private void use(HotpairClient client) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[2_000]);
    for (int i = 0; i < OPERATIONS; i++) {
      int length = i % 100 == 0 ? bytes.capacity() : 8; // some need several datagrams
      await(client, "room", () -> client.offer(bytes, 0, length) > 0);
    }
    await(client, "all answers", () -> answered == OPERATIONS);
    await(client, "all outputs", () -> outputs == OPERATIONS);
    assertTrue(client.query(bytes, 0, 1) > 0);
    await(client, "the query", () -> queried == 1);
    assertTrue(client.queryLinearizable(bytes, 0, 1) > 0);
    await(client, "the linearizable query", () -> queried == 2);
  }

  private void await(HotpairClient client, String what, BooleanSupplier condition) {
    WAIT.until(
        () -> what + " after " + answered + " answers, " + outputs + " outputs",
        client::poll,
        condition::getAsBoolean);
  }

  private String events(int nodeId) {
    return TestFiles.text(directory.resolve("node-" + nodeId).resolve("events.jsonl"));
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    assertEquals(++answered, buffer.getLong(offset));
  }

  @Override
  public void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    assertEquals(OPERATIONS, buffer.getLong(offset));
    queried++;
  }
}
