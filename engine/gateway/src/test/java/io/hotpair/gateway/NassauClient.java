package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClient;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClientStatusListener;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.CloseHelper;

/**
 * Drives Nassau, an independent SoupBinTCP client, and describes each event as text. A message is
 * its status, followed by the total if it has content.
 */
final class NassauClient implements SoupBinTCPClientStatusListener, AutoCloseable {
  private final Queue<String> events = new ArrayDeque<>();
  private final SoupBinTCPClient client;
  private String token = "";
  private int lastLength;

  NassauClient(InetSocketAddress gateway) throws IOException {
    SocketChannel socket = SocketChannel.open(gateway);
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    client = new SoupBinTCPClient(socket, this::onMessage, this);
  }

  void logIn(String user, String password, String session, long next) throws IOException {
    SoupBinTCP.LoginRequest request = new SoupBinTCP.LoginRequest();
    request.setUsername(user);
    request.setPassword(password);
    request.setRequestedSession(session);
    request.setRequestedSequenceNumber(next);
    client.login(request);
  }

  void add(long number, long amount) throws IOException {
    client.send(Totals.operation(number, amount, Long.BYTES));
  }

  SoupBinTCPClient nassau() {
    return client;
  }

  /** Returns the token of the last packet that has arrived. */
  String token() {
    return token;
  }

  int lastLength() {
    return lastLength;
  }

  void expect(String... expected) {
    for (String event : expected) {
      Await.await(event, this::poll, () -> !events.isEmpty());
      assertEquals(event, events.remove());
    }
  }

  int poll() {
    try {
      int count = client.receive();
      if (count >= 0) {
        if (!client.getChannel().socket().isOutputShutdown()) {
          client.keepAlive();
        }
        return count;
      }
      events.add("closed");
    } catch (IOException e) {
      events.add(e.toString());
    }
    return 0;
  }

  private void onMessage(ByteBuffer message) {
    char status = (char) message.get();
    byte[] bytes = new byte[HistoryToken.LENGTH];
    message.get(bytes);
    token = new String(bytes, StandardCharsets.US_ASCII);
    lastLength = message.remaining();
    events.add(status + (message.hasRemaining() ? " " + message.getLong() : ""));
  }

  @Override
  public void loginAccepted(SoupBinTCPClient session, SoupBinTCP.LoginAccepted payload) {
    token = payload.getSession();
    events.add("accepted " + payload.getSequenceNumber());
  }

  @Override
  public void loginRejected(SoupBinTCPClient session, SoupBinTCP.LoginRejected payload) {
    events.add("rejected " + (char) payload.getRejectReasonCode());
  }

  @Override
  public void endOfSession(SoupBinTCPClient session) {
    events.add("end");
  }

  @Override
  public void heartbeatTimeout(SoupBinTCPClient session) {
    events.add("silent");
  }

  @Override
  public void close() {
    CloseHelper.quietClose(client);
  }
}
