package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
        new GatewayOptions("127.0.0.1", 0, "HOTPAIR", Set.of("ALICE"), Set.of());
    try (FixGateway gateway = FixGateway.launch(settings, options)) {
      long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      while (!said.toString(StandardCharsets.UTF_8).contains("wait: no cluster opens a session")) {
        assertTrue(System.nanoTime() < deadlineNs, () -> "it says: " + said);
        gateway.poll();
      }
      assertFalse(gateway.isOpen());
    } finally {
      System.setErr(standardError);
    }
  }
}
