package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses real sockets on loopback. A wait that is never woken exceeds the test's timeout. */
class ReadySocketsTest {
  private static final long FOREVER_MS = TimeUnit.HOURS.toMillis(1);

  private final ReadySockets sockets = new ReadySockets();
  private final ReadySocket socket = new ReadySocket(sockets, false);
  private DatagramChannel channel;
  private InetSocketAddress address;

  @BeforeEach
  void open() throws IOException {
    channel = DatagramChannel.open();
    channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    channel.configureBlocking(false);
    address = (InetSocketAddress) channel.getLocalAddress();
    socket.onOpen(channel);
  }

  @AfterEach
  void close() throws IOException {
    channel.close();
    sockets.close();
  }

  @Test
  void shouldReportASocketAsReadyUntilItIsEmpty() throws IOException {
    sockets.look();
    assertFalse(socket.isReady());
    send();
    sockets.await(FOREVER_MS);
    assertTrue(socket.isReady());
    socket.onRead(null);
    assertFalse(socket.isReady(), "not before the kernel says so");
    sockets.await(FOREVER_MS);
    assertTrue(socket.isReady(), "nobody has read it");
  }

  @Test
  void shouldSaveSevenOfEightEmptyReadsWhileDatagramsComeAlone() {
    sockets.expectLoneDatagrams(true);

    assertEquals(2, IntStream.range(0, 16).filter(i -> isReadAgainAfterADatagram()).count());
  }

  @Test
  void shouldReadAnOnlyReceiverUnaskedAndStillPollTheOtherSockets() throws IOException {
    ReadySocket reports = new ReadySocket(sockets, true);
    try (DatagramChannel other = DatagramChannel.open()) {
      other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      other.configureBlocking(false);
      reports.onOpen(other);
      long nowNs = System.nanoTime() + ReadySockets.REPORT_POLL_NS;
      sockets.pollReportsIfDue(nowNs);
      channel.send(ByteBuffer.allocate(1), other.getLocalAddress());

      sockets.pollIfStale(nowNs);
      sockets.pollReportsIfDue(nowNs + ReadySockets.REPORT_POLL_NS - 1);
      assertTrue(socket.isReady());
      assertFalse(reports.isReady());

      sockets.pollReportsIfDue(nowNs + ReadySockets.REPORT_POLL_NS);
      assertTrue(reports.isReady());
    }
  }

  @Test
  void shouldReadUntilEmptyAfterABacklogOrAPause() {
    sockets.expectLoneDatagrams(true);
    socket.onRead(address);
    isReadAgainAfterADatagram(); // the second of two
    assertTrue(isReadAgainAfterADatagram());

    sockets.expectLoneDatagrams(false);
    assertTrue(isReadAgainAfterADatagram());
  }

  private boolean isReadAgainAfterADatagram() {
    socket.onRead(address);
    boolean isReadAgain = sockets.isAnyReady();
    if (isReadAgain) {
      socket.onRead(null);
    }
    return isReadAgain;
  }

  @Test
  void shouldReadAQuietSocketWithoutBeingWokenByIt() throws IOException {
    sockets.onWaiting();
    sockets.setQuiet(address.getPort(), true);
    send();
    sockets.await(2);
    assertTrue(socket.isReady());
    assertFalse(sockets.takeWakeUp());
    socket.onRead(null);
    sockets.setQuiet(address.getPort(), false);
    sockets.await(FOREVER_MS);
    assertTrue(socket.isReady());
    assertTrue(sockets.takeWakeUp());
    assertFalse(sockets.takeWakeUp(), "once for each wait");
  }

  @Test
  void shouldReadAQuietSocketBeforeAWait() throws IOException {
    sockets.onWaiting();
    sockets.setQuiet(address.getPort(), true);
    send();
    sockets.await(FOREVER_MS);
    assertTrue(socket.isReady());
  }

  @Test
  void shouldRunTheActionOfAReadableChannel() throws IOException {
    Pipe pipe = Pipe.open();
    try (Pipe.SourceChannel source = pipe.source();
        Pipe.SinkChannel sink = pipe.sink()) {
      AtomicInteger calls = new AtomicInteger();
      sockets.watch(source.configureBlocking(false), calls::incrementAndGet);
      sockets.look();
      assertEquals(0, calls.get());
      sink.write(ByteBuffer.allocate(1));
      sockets.await(FOREVER_MS);
      assertEquals(1, calls.get());
    }
  }

  @Test
  void shouldReadAQuietSocketImmediatelyIfNoThreadWaits() throws IOException {
    sockets.setQuiet(address.getPort(), true);
    send();
    sockets.await(FOREVER_MS);
    assertTrue(socket.isReady());
  }

  @Test
  void shouldNeverBeWokenByStatusMessages() throws IOException {
    ReadySocket reports = new ReadySocket(sockets, true);
    try (DatagramChannel sender = DatagramChannel.open()) {
      sender.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      sender.configureBlocking(false);
      reports.onOpen(sender);
      sockets.onWaiting();
      channel.send(ByteBuffer.allocate(8), sender.getLocalAddress());
      sockets.await(2);
      assertFalse(sockets.takeWakeUp());
      assertTrue(reports.isReady());
      reports.onClose();
    }
  }

  @Test
  void shouldNeedTheConductorForAWhileAfterAnIrregularity() {
    long nowNs = System.nanoTime();
    assertFalse(sockets.needsConductor(nowNs));
    socket.onIrregularity(nowNs);
    assertTrue(sockets.needsConductor(nowNs + ReadySockets.IRREGULAR_NS - 1));
    assertFalse(sockets.needsConductor(nowNs + ReadySockets.IRREGULAR_NS));
  }

  @Test
  void shouldEndTheCurrentOrNextWait() {
    sockets.wake();
    sockets.await(FOREVER_MS);
    assertFalse(socket.isReady());
  }

  @Test
  void shouldWaitOnlyAfterAnIdleDutyCycle() {
    SocketIdleStrategy idle = new SocketIdleStrategy(sockets);
    long beganNs = System.nanoTime();
    idle.idle(0);
    assertTrue(System.nanoTime() - beganNs >= 500_000, "it did not wait");
    sockets.wake();
    idle.idle(1);
    beganNs = System.nanoTime();
    sockets.await(FOREVER_MS); // ended by the earlier wake()
    idle.idle(0);
    assertTrue(System.nanoTime() - beganNs >= 500_000, "it did not wait");
  }

  @Test
  void shouldWaitLongerWhenNoLongerBusy() {
    sockets.onBusy(System.nanoTime() - TimeUnit.SECONDS.toNanos(1));
    long beganNs = System.nanoTime();
    sockets.await();
    assertTrue(System.nanoTime() - beganNs >= 2_500_000, "it woke as if there were work");
  }

  @Test
  void shouldNotPollAgainRightAfterAWait() throws IOException {
    send();
    long beganNs = System.nanoTime();
    sockets.await(FOREVER_MS);
    socket.onRead(null);
    sockets.pollIfStale(beganNs + ReadySockets.POLL_PAUSE_NS - 1);
    assertFalse(socket.isReady());
    sockets.pollIfStale(System.nanoTime() + ReadySockets.POLL_PAUSE_NS);
    assertTrue(socket.isReady());
  }

  @Test
  void shouldFreeThePortOfASocketThatCloses() throws IOException {
    socket.onClose();
    channel.close();
    try (DatagramChannel next = DatagramChannel.open()) {
      next.bind(address);
      assertEquals(address, next.getLocalAddress());
    }
  }

  private void send() throws IOException {
    try (DatagramChannel sender = DatagramChannel.open()) {
      sender.send(ByteBuffer.allocate(8), address);
    }
  }
}
