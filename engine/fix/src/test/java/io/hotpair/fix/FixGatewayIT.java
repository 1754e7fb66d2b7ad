package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.field.Text;
import quickfix.fix44.NewOrderSingle;

/** Kills real processes while a counterparty trades and recovers according to the FIX protocol. */
class FixGatewayIT {
  private static final int ORDERS = Integer.getInteger("fix.orders", 10_000);

  static final Await WAIT = Await.PROCESSES.within(Duration.ofSeconds(180));

  /**
   * A short heartbeat interval, because only the next heartbeat reveals that the last orders were
   * lost.
   */
  private static final int HEARTBEAT_S = 5;

  @TempDir private static Path directory;

  /**
   * The pair that all tests share. Each test uses its own sessions, and leaves the order book
   * empty.
   */
  private static PairProcesses pair;

  @BeforeAll
  static void start() throws IOException {
    pair = new PairProcesses(directory);
  }

  @AfterAll
  static void stop() {
    if (pair != null) {
      pair.close();
    }
  }

  @Test
  void shouldExecuteEachOrderOnceWhicheverProcessDies() throws Exception {
    try (Counterparty alice =
            new Counterparty("ALICE", pair.port, directory.resolve("alice"), HEARTBEAT_S);
        Counterparty audit =
            new Counterparty("AUDIT", pair.port, directory.resolve("audit"), HEARTBEAT_S)) {
      WAIT.until("both are logged on", () -> alice.isLoggedOn() && audit.isLoggedOn());
      for (int order = 1; order <= ORDERS; order++) {
        alice.order(order, order % 2 == 0);
        if (order == ORDERS / 4 || order == 3 * ORDERS / 4) {
          pair.killPrimary();
        }
        if (order == ORDERS / 2 || order == 3 * ORDERS / 4) {
          pair.killGateway();
        }
      }
      int executions = 2 * ORDERS;
      WAIT.until(
          "all is told",
          () -> alice.executions.size() == executions && audit.executions.size() == executions);
      for (Counterparty one : List.of(alice, audit)) {
        assertEquals(List.of(), one.surprises);
        assertEquals(0, one.repeats.get());
        assertTrue(one.executions.values().stream().allMatch(count -> count == 1));
        assertEquals(ORDERS, one.orders.size());
        assertTrue(one.orders.values().stream().allMatch("0F"::equals), "new, then filled");
      }
      assertEquals(IntStream.rangeClosed(1, ORDERS).boxed().toList(), alice.storedOrders());
    }
  }

  private static Socket connect(String compId, String fields) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), pair.port);
    socket.setSoTimeout((int) WAIT.timeout().toMillis());
    String logon =
        "35=A|49=" + compId + "|56=HOTPAIR|52=" + FixText.time(Instant.now()) + "|98=0|" + fields;
    socket.getOutputStream().write(FixText.framed(logon));
    return socket;
  }

  private static String nextMessage(Socket socket) throws IOException {
    StringBuilder message = new StringBuilder();
    while (!message.toString().matches(".*\\|10=\\d{3}\\|")) {
      int next = socket.getInputStream().read();
      assertTrue(next >= 0, "closed after: " + message);
      message.append(next == 1 ? '|' : (char) next);
    }
    return message.toString();
  }

  /** Logs on as a second process of a counterparty would, and returns all that it receives. */
  private static String logOn(String compId, String fields) throws IOException {
    try (Socket socket = connect(compId, fields)) {
      byte[] answer = socket.getInputStream().readAllBytes();
      return new String(answer, StandardCharsets.US_ASCII).replace('\1', '|');
    }
  }

  @Test
  void shouldCloseAConnectionThatALaterLogonReplaces() throws IOException {
    try (Socket first = connect("CAROL", "34=1|108=0|")) {
      assertTrue(nextMessage(first).contains("|35=A|49=HOTPAIR|56=CAROL|34=1|"));
      try (Socket second = connect("CAROL", "34=2|108=0|")) {
        assertTrue(nextMessage(second).contains("|35=A|49=HOTPAIR|56=CAROL|34=2|"));
        assertEquals(-1, first.getInputStream().read());
      }
    }
  }

  @Test
  void shouldKeepAConnectionWhenASecondLogonIsRefused() throws Exception {
    try (Counterparty bob = new Counterparty("BOB", pair.port, directory.resolve("bob"))) {
      WAIT.until("he is logged on", bob::isLoggedOn);
      String reset = logOn("BOB", "34=2|108=30|141=Y|");
      assertTrue(reset.contains("|35=5|"), reset);
      assertTrue(reset.contains("|58=MsgSeqNum must be 1 with ResetSeqNumFlag"), reset);
      String low = logOn("BOB", "34=1|108=30|");
      assertTrue(low.contains("|58=MsgSeqNum too low, expecting "), low);
      bob.order(1, true);
      bob.order(2, false);
      WAIT.until("his orders trade", () -> bob.executions.size() == 4);
      assertTrue(bob.isLoggedOn());
      assertEquals(List.of(), bob.surprises);
    }
  }

  @Test
  void shouldRecoverInBothDirectionsWithNextExpectedMsgSeqNum() throws Exception {
    try (Counterparty dave =
            Counterparty.with("DAVE", pair.port, directory, "EnableNextExpectedMsgSeqNum=Y");
        Counterparty seller = Counterparty.with("ERIN", pair.port, directory)) {
      dave.order(1, true);
      WAIT.until("his bid rests", () -> dave.executions.size() == 1);
      dave.session().logout();
      WAIT.until("he has left", () -> !dave.isLoggedOn());
      seller.order(1, false);
      WAIT.until("his bid is filled", () -> seller.executions.size() == 2);
      dave.order(2, true);
      dave.session().logon();
      WAIT.until("he has the fill", () -> "0F".equals(dave.orders.get("1")));
      dave.order(3, false);
      Map<String, String> filled = Map.of("1", "0F", "2", "0F", "3", "0F");
      WAIT.until(dave.orders::toString, () -> dave.orders.equals(filled));
      assertEquals(
          List.of(), dave.surprises.stream().filter(text -> !text.contains("|35=5|")).toList());
      assertEquals(2, dave.logons.get());
    }
    assertContains(
        logOn("DAVE", "34=900|108=30|789=900|"), "|35=5|", "NextExpectedMsgSeqNum too high");
    WAIT.until("the notice", () -> pair.hasLogged("FIX_SEQUENCE_REUSED: DAVE cannot log on"));
  }

  @Test
  void shouldNameTheLimitOfALongMessageAndContinue() throws Exception {
    try (Counterparty fred = Counterparty.with("FRED", pair.port, directory)) {
      int id = 0;
      for (int length : new int[] {1_500, 3_000, 100_000, 1}) {
        NewOrderSingle order = Counterparty.limitOrder(++id, id == 1, 10);
        order.set(new Text("x".repeat(length)));
        fred.send(order);
      }
      WAIT.until(fred.orders::toString, () -> fred.orders.equals(Map.of("1", "0F", "4", "0F")));
      assertEquals(2, fred.surprises.size(), fred.surprises::toString);
      assertContains(fred.surprises.get(0), "|35=3|", "hotpair.operation.max.length");
      assertContains(fred.surprises.get(1), "|35=3|", "BodyLength is above 16384");
    }
  }
}
