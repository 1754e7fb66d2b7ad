package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.RateLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One connection between a client that floods and a cluster that accepts everything. */
class ConnectionTest {
  private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Flood client = new Flood();
  private final Sink cluster = new Sink();
  private final RateLimit rate = new RateLimit(0);
  private final Downstream downstream = new Downstream(client, false);
  private final Selector selector = Selector.open();
  private final SocketChannel socket = SocketChannel.open();
  private final Connection connection;

  private static final class Flood implements ByteChannel {
    byte type = Soup.UNSEQUENCED_DATA;
    boolean isReading = true;
    boolean hasLeft;
    long number;
    long last = Long.MAX_VALUE;
    private final ByteBuffer packet = ByteBuffer.allocate(Soup.HEADER_LENGTH + Long.BYTES).limit(0);

    @Override
    public int read(ByteBuffer to) throws IOException {
      int start = to.position();
      while (to.hasRemaining() && (packet.hasRemaining() || number < last)) {
        if (!packet.hasRemaining()) {
          packet.clear().putShort((short) (1 + Long.BYTES)).put(type).putLong(++number).flip();
        }
        to.put(packet.get());
      }
      if (hasLeft && to.position() == start) {
        throw new IOException("Connection reset");
      }
      return to.position() - start;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
      if (hasLeft) {
        throw new IOException("Broken pipe");
      }
      int count = isReading ? from.remaining() : 0;
      from.position(from.position() + count);
      return count;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }

  private static final class Sink implements Upstream {
    long operations;
    boolean isClosed;

    @Override
    public boolean query(long id, QueryKind kind, DirectBuffer query) {
      throw new AssertionError("no query was sent");
    }

    @Override
    public boolean offer(long number, DirectBuffer buffer, int offset, int length) {
      assertEquals(++operations, number);
      return true;
    }

    @Override
    public int poll() {
      return 0;
    }

    @Override
    public long operations() {
      return operations;
    }

    @Override
    public boolean isSettled() {
      return true;
    }

    @Override
    public String problem() {
      return null;
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  ConnectionTest() throws IOException {
    SelectionKey key = socket.configureBlocking(false).register(selector, 0);
    var login = new LoginRequest("A", "", "", 0, LoginRequest.Mode.ORDINARY, true);
    connection =
        new Connection(new Accepted<>(client, socket, login), key, downstream, cluster, rate, 0);
    downstream.accept(0, 1);
  }

  private int poll(long nowNs) {
    connection.onTick();
    return connection.poll(nowNs);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(connection, selector);
  }

  @Test
  void shouldSlowAUserDownWithoutLossOrTimeoutOrBusyWork() {
    rate.perSecond(10);
    int busyCycles = 0;
    for (long ms = 0; ms < 20_000; ms += 10) {
      busyCycles += Integer.signum(poll(ms * MS));
    }
    assertEquals(201, cluster.operations);
    assertEquals(201, busyCycles);
    assertNull(downstream.ending());

    poll(30_000 * MS);
    assertEquals(203, cluster.operations, "a pause saves up only 100 ms");
    rate.perSecond(0);
    poll(30_000 * MS);
    assertEquals(203 + Connection.MAX_PACKETS_PER_POLL, cluster.operations);
  }

  @Test
  void shouldSubmitTheLastOperationsOfAClientThatHasLeft() {
    client.last = 2_000;
    client.hasLeft = true;
    for (int cycle = 0; cycle < 10 && !connection.isClosed(); cycle++) {
      poll(0);
    }
    assertEquals(2_000, cluster.operations);
    assertTrue(connection.isClosed());
  }

  @ParameterizedTest
  @CsvSource({"true, DISCONNECTED, 2", "false, CLIENT_SILENT, 15"})
  void shouldNotKeepTradingForARateLimitedClientThatHasLeftOrHangs(
      boolean hasLeft, Ending.Code code, long seconds) {
    rate.perSecond(10);
    client.last = 2_000;
    client.hasLeft = hasLeft;
    long ms = 0;
    for (; downstream.ending() == null && ms < 60_000; ms += 100) {
      poll(ms * MS);
    }
    assertEquals(seconds, ms / 1_000);
    assertEquals(code, downstream.ending().code());
  }

  @ParameterizedTest
  @ValueSource(bytes = {Soup.UNSEQUENCED_DATA, Soup.CLIENT_HEARTBEAT, Soup.DEBUG})
  void shouldBoundTheWorkOfADutyCycle(byte type) {
    client.type = type;
    for (int i = 0; i < 50; i++) {
      int work = poll(0);
      assertTrue(work > 0 && work <= Connection.MAX_PACKETS_PER_POLL + 1, "work: " + work);
    }
  }

  @Test
  void shouldRevokeAClientThatDoesNotRead() {
    client.isReading = false;
    poll(0);
    assertTrue(downstream.isBlocked());
    connection.revoke(new Ending(Ending.Code.ACCESS_REVOKED, ""), 0);
    assertTrue(cluster.isClosed);
    poll(400 * MS);
    assertFalse(connection.isClosed());
    poll(600 * MS);
    assertFalse(socket.isOpen());
  }
}
