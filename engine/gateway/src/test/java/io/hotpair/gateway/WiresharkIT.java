package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WiresharkIT extends GatewayFixture {
  @Test
  void shouldBeDecodedWithoutErrors() throws Exception {
    assumeTrue(Program.succeeds("tshark", "--version"), "needs tshark");
    assumeTrue(Program.succeeds("dumpcap", "-i", "lo", "-L"), "needs the right to capture");
    start(Map.of());
    int port = gateway.address().getPort();
    try (Processes processes = new Processes(directory)) {
      processes.start(
          "tshark",
          Program.of(
              List.of("tshark", "-n", "-l", "-i", "lo", "-f", "tcp port " + port),
              List.of("-d", "tcp.port==" + port + ",soupbintcp", "-O", "soupbintcp")));
      Await.COMMANDS.until(
          () -> processes.output("tshark"),
          () -> new NassauClient(gateway.address()).close(),
          () -> processes.output("tshark").contains("Transmission Control Protocol"));

      NassauClient subscriber = gateway.open("md", 1);
      NassauClient trader = gateway.open("alice", 1);
      count(trader, 1, 50);
      expectTotals(subscriber, 1, 50);
      gateway.logIn("nobody", "", 1).expect("rejected A");
      Await.PROCESSES.until(
          () -> processes.output("tshark"),
          subscriber::poll,
          () ->
              processes.output("tshark").matches("(?s)(?=.*Client Heartbeat).*Server Heartbeat.*"));
      subscriber.nassau().logout();
      trader.add(52, 1);

      String text =
          Await.PROCESSES.state(
              () -> processes.output("tshark"),
              now -> now.contains("End of Session") && now.contains("Logout Request"));
      processes.stop("tshark");
      assertContains(text, "User Name: alice", "Login Accepted", "Not authorized", "SEQUENCE_GAP");
      assertEquals(100, text.split("Packet Type: Sequenced Data", -1).length - 1, text);
      assertContains(text, "Sequence number: 50");
      assertFalse(text.contains("Malformed") || text.contains("Expert Info"), text);
    }
  }
}
