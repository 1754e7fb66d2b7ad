package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.ReplicatedService;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GatewayQueriesTest extends GatewayFixture {
  private static final int SHORT = 16;

  @Test
  void shouldServeOnlyTheListedUsersUnderTheirOwnNames() throws IOException {
    start(Map.of());
    try (Asker alice = new Asker("alice");
        Asker bob = new Asker("bob");
        Asker md = new Asker("md")) {
      assertContains(alice.ask('O', SHORT), "R QUERY_FORBIDDEN", "hotpair.gateway.query.users");
      gateway.set(Setting.GATEWAY_QUERY_USERS, "Alice, md");
      gateway.reload();
      assertEquals("K 0 alice", alice.ask('O', SHORT));
      assertEquals("K 0 alice", alice.ask('L', SHORT));
      assertEquals(0, alice.next);
      assertEquals("K 0", md.ask('O', SHORT));
      assertContains(bob.ask('O', SHORT), "R QUERY_FORBIDDEN");
      assertContains(alice.ask('P', SHORT), "R QUERY_FORBIDDEN", "alice=owner:1");
      gateway.set(Setting.GATEWAY_QUERY_USERS, "bob");
      gateway.reload();
      assertContains(md.ask('O', SHORT), "R QUERY_FORBIDDEN");
      assertEquals("K 0 bob", bob.ask('O', SHORT));
    }
  }

  @Test
  void shouldGiveATraderThePositionOfItsOwnersOutputs() throws IOException {
    start(Map.of(Setting.GATEWAY_QUERY_USERS, "alice=owner:7"));
    NassauClient bob = gateway.open("bob", 1);
    count(bob, 1, 3);
    try (Asker alice = new Asker("alice")) {
      assertEquals("K 3 alice", alice.ask('P', SHORT));
      count(bob, 4, 5);
      gateway.logIn("fills", alice.token, alice.next).expect("accepted 4", "K 4", "K 5");
    }
  }

  @Test
  void shouldGiveALateJoinerTheFeedsSessionAndNextNumber() throws IOException {
    start(Map.of(Setting.GATEWAY_QUERY_USERS, "md, fills"));
    NassauClient bob = gateway.open("bob", 1);
    count(bob, 1, 3);
    try (RunningFeed feed = new RunningFeed(pair.settings());
        Asker md = new Asker("md");
        Asker fills = new Asker("fills")) {
      assertContains(fills.ask('F', SHORT), "R QUERY_FORBIDDEN", "public stream");
      assertEquals("K 3", md.ask('F', SHORT));
      count(bob, 4, 4);

      RunningFeed.Received next = feed.await(it -> it.messages().contains("8:4"));
      assertEquals(next.session(), md.token);
      assertEquals(4, md.next);
    }
  }

  @Test
  void shouldRespondOnceToEachQueryOfASlowReader() throws IOException {
    start(Map.of(Setting.GATEWAY_QUERY_USERS, "md"));
    try (Asker md = new Asker("md")) {
      for (int i = 0; i < 300; i++) {
        md.send('P', 65_507);
      }
      Set<Long> ids = new HashSet<>();
      for (int i = 0; i < 300; i++) {
        assertEquals("K 0", md.receive());
        assertTrue(ids.add(md.answeredId));
      }
      assertEquals("L", md.ask('O', 65_508));
      assertEquals("L", md.ask('P', ReplicatedService.MAX_ANSWER_LENGTH - 16));
      assertContains(
          md.ask('P', ReplicatedService.MAX_ANSWER_LENGTH - 15), "R QUERY_REFUSED", "too long");
      md.write('I', ByteBuffer.allocate(60_000).putLong(0).put((byte) 'O').array());
      assertContains(md.receive(), "R QUERY_REFUSED: the query has 59991 bytes");
      md.send('?', SHORT);
      gateway.awaitLogged("PROTOCOL_ERROR: The packet I");
    }
  }

  @Test
  void shouldCountQueriesTowardTheRateLimit() throws IOException {
    start(Map.of(Setting.GATEWAY_QUERY_USERS, "alice", Setting.GATEWAY_RATE_MAX, 1));
    try (Asker alice = new Asker("alice")) {
      long startNs = System.nanoTime();
      assertEquals("K 0 alice", alice.ask('O', SHORT));
      assertEquals("K 0 alice", alice.ask('O', SHORT));
      assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(900));
    }
  }

  @Test
  void shouldGiveUpAQueryThatNoNodeAnswers() throws IOException {
    start(Map.of(Setting.GATEWAY_QUERY_USERS, "alice"));
    try (Asker alice = new Asker("alice")) {
      pair.kill(0);
      pair.kill(1);
      alice.send('O', SHORT);
      assertContains(alice.ask('P', SHORT), "R QUERY_FORBIDDEN"); // so the first query was read
      gateway.advance(QueryRelay.TIMEOUT_NS);
      assertContains(alice.receive(), "R QUERY_TIMEOUT");
      assertEquals(1, alice.answeredId);
    }
  }

  @Test
  void shouldKeepASubscriptionThatGetsNoSessionForItsQuery() throws IOException {
    start(Map.of(Setting.GATEWAY_QUERY_USERS, "md", Setting.CLIENTS_MAX, 2));
    gateway.open("alice", 1);
    NassauClient bob = gateway.open("bob", 1);
    try (Asker md = new Asker("md")) {
      assertContains(md.ask('P', SHORT), "R QUERY_REFUSED", "session limit");
      bob.close();
      gateway.awaitLogged("is disconnected");
      assertEquals("K 0", md.ask('P', SHORT));

      gateway.advance(QueryRelay.TIMEOUT_NS);
      gateway.status();
      gateway.open("bob", 1); // the unused session has made room
    }
  }

  /** A client that is written from the manual. */
  private final class Asker implements AutoCloseable {
    private final Socket socket =
        new Socket(gateway.address().getAddress(), gateway.address().getPort());
    private final DataInputStream in = new DataInputStream(socket.getInputStream());
    private long lastId;
    private long answeredId;
    private String token;
    private long next;

    Asker(String user) throws IOException {
      socket.setSoTimeout(60_000);
      write('L', "%-6s%40s".formatted(user, "0").getBytes(StandardCharsets.US_ASCII));
      read('A');
    }

    String ask(char kind, int answerLength) throws IOException {
      send(kind, answerLength);
      String response = receive();
      assertEquals(lastId, answeredId);
      return response;
    }

    void send(char kind, int answerLength) throws IOException {
      write(
          'I',
          ByteBuffer.allocate(13).putLong(++lastId).put((byte) kind).putInt(answerLength).array());
    }

    String receive() throws IOException {
      ByteBuffer packet = read('D');
      answeredId = packet.getLong();
      char status = (char) packet.get();
      token = StandardCharsets.US_ASCII.decode(packet.slice().limit(10)).toString();
      next = packet.position(20).getLong();
      String total = status == 'K' ? packet.getLong() + " " : "";
      return (status + " " + total + StandardCharsets.UTF_8.decode(packet)).trim();
    }

    void write(char type, byte[] payload) throws IOException {
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(3 + payload.length)
                  .putShort((short) (1 + payload.length))
                  .put((byte) type)
                  .put(payload)
                  .array());
    }

    private ByteBuffer read(char type) throws IOException {
      byte[] packet;
      do {
        packet = in.readNBytes(in.readUnsignedShort());
      } while (packet[0] == 'H');
      assertEquals(type, (char) packet[0], new String(packet, StandardCharsets.US_ASCII));
      return ByteBuffer.wrap(packet).position(1);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
