package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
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
            GatewayAccess.OPEN,
            SessionOptions.DEFAULT,
            ZoneOffset.UTC);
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

  @Test
  @Tag("slow")
  void shouldForwardALastBurstOfACounterpartyThatCloses() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
      port = free.getLocalPort();
    }
    var options =
        new GatewayOptions(
            "127.0.0.1",
            port,
            "HOTPAIR",
            Set.of("ALICE"),
            Set.of(),
            LocalTime.MIDNIGHT,
            GatewayAccess.OPEN,
            SessionOptions.DEFAULT,
            ZoneOffset.UTC);
    try (TestPair pair =
            TestPair.of(FixService::new)
                .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
                .start();
        FixGateway gateway = FixGateway.launch(pair.settings(), options)) {
      Await.BUSY.until(() -> "a session", gateway::poll, gateway::isOpen);
      try (Socket first = new Socket(loopback, port)) {
        first.getOutputStream().write(message("A", 1, "98=0|108=30|"));
        receive(gateway, first, "|35=A|");
        ByteArrayOutputStream burst = new ByteArrayOutputStream();
        for (int number = 2; number <= 201; number++) {
          burst.write(
              message(
                  "D", number, "11=" + number + "|55=1|54=1|60=" + now() + "|38=1|40=2|44=10|"));
        }
        first.getOutputStream().write(burst.toByteArray());
        first.shutdownOutput();
        for (int cycle = 0; cycle < 10; cycle++) {
          gateway.poll();
        }
      }
      try (Socket second = new Socket(loopback, port)) {
        second.getOutputStream().write(message("A", 500, "98=0|108=30|"));
        assertContains(receive(gateway, second, "|16="), "|7=202|");
      }
    }
  }

  private static byte[] message(String type, int number, String fields) {
    return FixText.framed(
        "35=" + type + "|49=ALICE|56=HOTPAIR|34=" + number + "|52=" + now() + "|" + fields);
  }

  private static String now() {
    return DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS", Locale.ROOT)
        .withZone(ZoneOffset.UTC)
        .format(Instant.now());
  }

  private static String receive(FixGateway gateway, Socket socket, String end) throws IOException {
    StringBuilder text = new StringBuilder();
    Await.BUSY.until(
        () -> end + " in " + text,
        () -> {
          gateway.poll();
          byte[] bytes = socket.getInputStream().readNBytes(socket.getInputStream().available());
          text.append(new String(bytes, StandardCharsets.US_ASCII).replace('\1', '|'));
        },
        () -> text.indexOf(end) >= 0);
    return text.toString();
  }
}
