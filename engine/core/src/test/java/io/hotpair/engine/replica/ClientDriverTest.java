package io.hotpair.engine.replica;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.samples.SharedDriverSample;
import io.hotpair.samples.TallyService;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients in one process share a media driver, which runs until the last client is closed. */
@Tag("slow")
class ClientDriverTest {
  @TempDir private Path directory;
  @TempDir private Path memory;

  @ParameterizedTest
  @ValueSource(strings = {"multicast", "unicast"})
  void shouldKeepRunningUntilItsLastClientIsClosed(String channel) {
    try (PairHarness pair = new PairHarness(directory, channel, 2, TallyService::new).startAll()) {
      Settings settings = pair.settings(0).with(Setting.AERON_DIR, memory);
      TallyLoad load = new TallyLoad();
      ClientDriver driver = ClientDriver.launch(settings, Throwable::printStackTrace);
      ClientContext context = new ClientContext().settings(settings).driver(driver).listener(load);
      HotpairClient first = HotpairClient.connect(context);
      try (HotpairClient last = HotpairClient.connect(context)) {
        assertEquals(1, drivers());

        first.close();
        first.close();
        driver.close();

        assertEquals(
            "this ClientDriver is closed. Launch another one",
            assertFails(IllegalStateException.class, () -> HotpairClient.connect(context)));
        load.offer(last, 10);
        load.awaitAnswers(last);
      }
      assertEquals(0, drivers());
    }
  }

  @Test
  void shouldServeTheManualsClient() {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair =
            new PairHarness(directory, "multicast", 1, TallyService::new).startAll();
        HotpairClient client = SharedDriverSample.connect(pair.settings(0), load)) {
      load.offer(client, 10);
      load.awaitAnswers(client);
    }
  }

  private int drivers() {
    return memory.toFile().listFiles(File::isDirectory).length;
  }
}
