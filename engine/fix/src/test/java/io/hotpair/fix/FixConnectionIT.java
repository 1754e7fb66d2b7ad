package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Set;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Talks to a gateway and a pair in this process, with messages that no FIX engine would send. */
class FixConnectionIT {
  private static final String RESET = "98=0|108=0|141=Y|";
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static TestPair pair;
  private static FixGateway gateway;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    pair =
        TestPair.of(FixService::new)
            .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
            .start();
    try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
      port = free.getLocalPort();
    }
    gateway =
        FixGateway.launch(
            pair.settings(),
            new GatewayOptions(
                "127.0.0.1",
                port,
                "HOTPAIR",
                Set.of("A", "B", "C", "D", "E", "F"),
                Set.of(),
                LocalTime.MIDNIGHT,
                GatewayAccess.OPEN,
                SessionOptions.DEFAULT,
                ZoneOffset.UTC));
    Await.BUSY.until(() -> "a session", gateway::poll, gateway::isOpen);
  }

  @AfterAll
  static void stop() {
    CloseHelper.closeAll(gateway, pair);
  }

  private static final class Peer implements AutoCloseable {
    private final Socket socket = new Socket(LOOPBACK, port);
    private final String header;

    Peer(String compId) throws IOException {
      header = "|49=" + compId + "|56=HOTPAIR|";
      send("A", 1, RESET);
      expect("35=A");
    }

    String body(String type, int number, String fields) {
      return "35="
          + type
          + header
          + "34="
          + number
          + "|52="
          + FixText.time(Instant.now())
          + "|"
          + fields;
    }

    void send(String type, int number, String fields) throws IOException {
      write(FixText.framed(body(type, number, fields)));
    }

    void write(byte[] bytes) throws IOException {
      socket.getOutputStream().write(bytes);
    }

    void logOut() throws IOException {
      send("5", 2, "");
      String id = FixText.value(expect("35=1"), 112);
      expect("35=5");
      send("0", 3, "112=" + id + "|");
    }

    void order(int number, String id) throws IOException {
      send(
          "D",
          number,
          "11=" + id + "|55=1|54=1|38=1|40=2|44=1|60=" + FixText.time(Instant.now()) + "|");
    }

    /**
     * Checks the next message. A TestRequest can come at any time, and is skipped unless expected.
     */
    String expect(String fields) throws IOException {
      StringBuilder text = new StringBuilder();
      while (!text.toString().matches(".*\\|10=\\d{3}\\|")) {
        Await.BUSY.until(
            () -> fields, gateway::poll, () -> socket.getInputStream().available() > 0);
        text.append((char) socket.getInputStream().read());
        if (text.charAt(text.length() - 1) == 1) {
          text.setCharAt(text.length() - 1, '|');
        }
      }
      String found = FixText.select(text.toString(), 35, 97, 11, 373);
      if (found.equals("35=1") && !fields.equals(found)) {
        return expect(fields);
      }
      assertEquals(fields, found, text.toString());
      return text.toString();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  @Test
  void shouldRepeatOnlyUnconfirmedReportsAfterAResetOnAnOpenConnection() throws IOException {
    try (Peer peer = new Peer("A")) {
      peer.order(2, "a");
      peer.expect("35=8|11=a");
      peer.send("0", 3, "112=" + FixText.value(peer.expect("35=1"), 112) + "|");
      peer.order(4, "b");
      peer.expect("35=8|11=b");
      peer.send("A", 1, RESET);
      assertEquals("34=1|141=Y", FixText.select(peer.expect("35=A"), 34, 141));
      assertContains(peer.expect("35=8|97=Y|11=b"), "|34=2|");
      peer.order(2, "c");
      peer.expect("35=8|11=c");
    }
  }

  @Test
  void shouldRepeatReportsUntilTheTestRequestBeforeALogoutIsAnswered() throws IOException {
    try (Peer peer = new Peer("B")) {
      peer.order(2, "a");
      peer.send("5", 3, "");
    }
    try (Peer peer = new Peer("B")) {
      peer.expect("35=8|97=Y|11=a");
      peer.send("5", 2, "");
      peer.expect("35=5");
    }
    try (Peer peer = new Peer("B")) {
      peer.expect("35=8|97=Y|11=a");
      peer.logOut();
    }
    try (Peer peer = new Peer("B")) {
      peer.order(2, "b");
      peer.expect("35=8|11=b");
    }
  }

  @Test
  void shouldTakeNoOrderAfterALogoutThatAGapFillPasses() throws IOException {
    try (Peer peer = new Peer("C")) {
      peer.send("5", 3, "");
      peer.order(4, "a");
      peer.send("5", 5, "");
      peer.send("4", 2, "123=Y|36=4|");
      peer.expect("35=2");
      peer.expect("35=5");
    }
  }

  @Test
  void shouldRequestAGapAndThenAnswerALogout() throws IOException {
    try (Peer peer = new Peer("C")) {
      peer.send("5", 9, "");
      peer.expect("35=2");
      peer.expect("35=5");
    }
  }

  @Test
  void shouldEndASessionForAnotherVersion() throws IOException {
    try (Peer peer = new Peer("D")) {
      // The digits have the same sum, so the CheckSum stays right.
      peer.write(
          new String(FixText.framed(peer.body("0", 2, "")), StandardCharsets.US_ASCII)
              .replace("FIX.4.4", "FIX.5.3")
              .getBytes(StandardCharsets.US_ASCII));
      assertContains(peer.expect("35=5"), "BeginString must be FIX.4.4");
    }
  }

  @ParameterizedTest
  @CsvSource({"49=E, 49=F", "56=HOTPAIR, 56=OTHER"})
  void shouldEndASessionWhoseResetNamesAnotherCompId(String right, String wrong)
      throws IOException {
    try (Peer peer = new Peer("E")) {
      peer.write(FixText.framed(peer.body("A", 1, RESET).replace(right, wrong)));
      peer.expect("35=3|373=9");
      peer.expect("35=5");
    }
    try (Peer peer = new Peer("E")) {
      peer.expect("35=4");
      peer.logOut();
    }
  }

  @Test
  void shouldIgnoreAMessageWithAGarbledHeader() throws IOException {
    try (Peer peer = new Peer("F")) {
      peer.write(FixText.framed("35=0|34=2|4x9=F|"));
      peer.order(2, "a");
      peer.expect("35=8|11=a");
    }
  }
}
