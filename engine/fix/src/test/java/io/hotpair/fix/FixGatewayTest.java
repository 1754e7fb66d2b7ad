package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FixGatewayTest {
  private static final int PORT_BASE = 19_700;

  @Test
  @Tag("slow")
  void shouldLogWhyCounterpartiesWaitIfThereIsNoCluster() throws IOException {
    PrintStream standardError = System.err;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
    Settings settings = Settings.defaults().with(Setting.PORT_BASE, PORT_BASE);
    GatewayOptions options =
        new GatewayOptions(
            "127.0.0.1",
            0,
            "HOTPAIR",
            Set.of("ALICE"),
            Set.of(),
            LocalTime.MIDNIGHT,
            GatewayAccess.OPEN);
    try (FixGateway gateway = FixGateway.launch(settings, options)) {
      Await.BUSY
          .within(Duration.ofMinutes(1))
          .until(
              () -> "it says: " + said,
              gateway::poll,
              () ->
                  said.toString(StandardCharsets.UTF_8)
                      .contains("wait: no cluster opens a session"));
      assertFalse(gateway.isOpen());
    } finally {
      System.setErr(standardError);
    }
  }
}
