package io.hotpair.engine.exchange;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.gateway.SoupGateway;
import io.hotpair.testing.Await;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** A real gateway on a thread of its own, which also sends the heartbeats of the test's clients. */
final class ExchangeGateway implements AutoCloseable {
  private static final String USERS =
      "alice=session:alice, bob=session:bob, carol=session:carol, dave=session:dave,"
          + " ops=session:ops";

  private final List<Client> clients = new CopyOnWriteArrayList<>();
  private final Thread thread = new Thread(this::run, "gateway");
  private final SoupGateway gateway;
  private volatile boolean isClosed;

  ExchangeGateway(Settings cluster) throws IOException {
    Settings settings =
        cluster.with(Setting.GATEWAY_USERS, USERS).with(Setting.GATEWAY_LISTEN, "127.0.0.1:0");
    gateway = SoupGateway.launch(settings, System.out::println);
    thread.start();
  }

  private void run() {
    IdleStrategy idle = new SleepingIdleStrategy(500_000);
    long beatNs = System.nanoTime();
    try (gateway) {
      while (!isClosed) {
        idle.idle(gateway.poll());
        if (System.nanoTime() - beatNs > TimeUnit.SECONDS.toNanos(1)) {
          beatNs = System.nanoTime();
          clients.removeIf(client -> !client.sendHeartbeat());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Client logIn(String user) throws IOException {
    Client client =
        new Client(new Socket(gateway.address().getAddress(), gateway.address().getPort()), user);
    clients.add(client);
    return client;
  }

  @Override
  public void close() {
    isClosed = true;
    Await.await("the gateway has stopped", () -> !thread.isAlive());
    CloseHelper.closeAll(clients);
  }

  /** A SoupBinTCP client that waits for each answer. */
  static final class Client implements AutoCloseable {
    /** The packet's type, the status and the history token precede an answer. */
    private static final int ANSWER_OFFSET = 12;

    private final Socket socket;
    private final DataInputStream in;
    private long next;

    private Client(Socket socket, String user) throws IOException {
      this.socket = socket;
      socket.setSoTimeout(60_000);
      socket.setTcpNoDelay(true);
      in = new DataInputStream(socket.getInputStream());
      write('L', "%-6s%40s".formatted(user, "0").getBytes(US_ASCII));
      next = Long.parseLong(new String(read('A'), 11, 20, US_ASCII).strip());
    }

    String send(byte[] operation) throws IOException {
      ByteBuffer payload = ByteBuffer.allocate(Long.BYTES + operation.length);
      write('U', payload.putLong(next++).put(operation).array());
      return Messages.describe(new UnsafeBuffer(read('S')), ANSWER_OFFSET);
    }

    /** Returns the gateway's reason for ending the connection. */
    String awaitEnd() throws IOException {
      return new String(read('+'), US_ASCII);
    }

    private boolean sendHeartbeat() {
      try {
        write('R', new byte[0]);
        return true;
      } catch (IOException e) {
        close();
        return false;
      }
    }

    private synchronized void write(char type, byte[] payload) throws IOException {
      ByteBuffer packet = ByteBuffer.allocate(3 + payload.length);
      packet.putShort((short) (1 + payload.length)).put((byte) type).put(payload);
      socket.getOutputStream().write(packet.array());
    }

    private byte[] read(char type) throws IOException {
      byte[] packet;
      do {
        packet = in.readNBytes(in.readUnsignedShort());
      } while (packet[0] == 'H');
      assertEquals(type, (char) packet[0], new String(packet, US_ASCII));
      return packet;
    }

    @Override
    public void close() {
      CloseHelper.quietClose(socket);
    }
  }
}
