package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.LoginAcceptor;
import io.hotpair.gateway.access.ThrottledLog;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real sockets on loopback, and a clock that only the test advances. */
class LogonAcceptorTest {
  private static final int MAX_PENDING = 4;
  private static final String LOGON = "35=A|49=ALICE|56=HOTPAIR|34=1|98=0|108=30|";

  private final AtomicLong nowNs = new AtomicLong();
  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
  private final List<Socket> sockets = new ArrayList<>();
  private volatile boolean isOutOfDescriptors;
  private LoginAcceptor<LogonReader.Logon> acceptor;

  @BeforeEach
  void start() throws IOException {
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
    var listening =
        new LoginAcceptor.Options<>(
            new InetSocketAddress(options.host(), options.port()),
            options.access().load(log::add),
            MAX_PENDING,
            () -> new LogonReader(options));
    acceptor =
        new LoginAcceptor<>(listening, nowNs::get, log::add) {
          @Override
          protected SocketChannel accept() throws IOException {
            if (isOutOfDescriptors) {
              throw new IOException("Too many open files");
            }
            return super.accept();
          }
        };
    acceptor.accepting(true);
    acceptor.start();
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(sockets);
    acceptor.close();
  }

  private Socket connect(byte... bytes) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), acceptor.port());
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(bytes);
    return socket;
  }

  private void awaitAuthenticated() throws IOException {
    Accepted<LogonReader.Logon> connection =
        Await.THREADS.within(Duration.ofMinutes(1)).state(acceptor::poll, Objects::nonNull);
    assertEquals("ALICE", connection.login().name());
    connection.channel().close();
  }

  private void assertLogged(String part) throws InterruptedException {
    String line = log.poll(60, TimeUnit.SECONDS);
    assertTrue(line != null && line.contains(part), line);
  }

  @Test
  void shouldNotLogALoadBalancersChecks() throws Exception {
    Socket closing = connect();
    closing.shutdownOutput();
    assertEquals(-1, closing.getInputStream().read());
    Socket resetting = connect();
    resetting.setSoLinger(true, 0);
    resetting.close();
    connect(FixText.framed(LOGON));
    awaitAuthenticated();
    assertEquals(List.of(), List.copyOf(log));
    assertEquals(0, acceptor.dropped());
  }

  @Test
  void shouldEvictIdleConnectionsForACounterpartyAndLimitTheLog() throws Exception {
    int idle = 50;
    for (int i = 0; i < idle; i++) {
      connect();
    }
    connect(FixText.framed(LOGON));
    awaitAuthenticated();
    int evicted = idle + 1 - MAX_PENDING;
    for (Socket socket : sockets.subList(0, evicted)) {
      assertEquals(-1, socket.getInputStream().read());
    }
    for (int i = 0; i < ThrottledLog.MAX_LINES; i++) {
      assertLogged("too many connections have not logged in yet");
    }
    nowNs.set(TimeUnit.SECONDS.toNanos(ThrottledLog.PERIOD_S));
    assertLogged((evicted - ThrottledLog.MAX_LINES) + " more connections were closed");
  }

  @Test
  void shouldNotExtendTheDeadlineForAConnectionThatTrickles() throws Exception {
    Socket slow = connect((byte) '8');
    // Connections are accepted and read in order, so a later Logon shows that this one was read.
    connect(FixText.framed(LOGON));
    awaitAuthenticated();
    nowNs.set(TimeUnit.SECONDS.toNanos(9));
    slow.getOutputStream().write('=');
    connect(FixText.framed(LOGON));
    awaitAuthenticated();
    assertNull(log.peek());
    nowNs.set(TimeUnit.SECONDS.toNanos(11));
    assertLogged("it sent no login within 10 s");
    assertEquals(-1, slow.getInputStream().read());
  }

  @Test
  void shouldAcceptAgainAfterALackOfDescriptors() throws Exception {
    isOutOfDescriptors = true;
    connect(FixText.framed(LOGON));
    assertLogged("cannot accept a connection: Too many open files");
    isOutOfDescriptors = false;
    nowNs.set(TimeUnit.SECONDS.toNanos(1));
    awaitAuthenticated();
  }

  @Test
  void shouldCloseAConnectionThatStartsWithAnythingButALogonOfASession() throws Exception {
    connect(FixText.bytes("GET / HTTP/1.1\r\n\r\n").byteArray());
    assertLogged("its first bytes are not a FIX 4.4 message");
    connect(FixText.framed(LOGON.replace("49=", "5|925=x|C=BOB|49=")));
    assertLogged("its Logon is malformed");
    connect(FixText.framed(LOGON.replace("ALICE", "ALICE554=secret\n")));
    assertLogged("SenderCompID ALICE554... to HOTPAIR is not a configured session");
    connect(FixText.framed(LOGON.replace("HOTPAIR", "OTHER")));
    assertLogged("SenderCompID ALICE to OTHER is not a configured session");
    assertNull(acceptor.poll());
  }
}
