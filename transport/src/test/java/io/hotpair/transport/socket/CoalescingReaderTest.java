package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests on loopback when the offload is on, and that each datagram arrives whole in both modes. */
@EnabledOnOs(OS.LINUX)
class CoalescingReaderTest {
  private static final int LENGTH = 1000;
  private static final int BURST = 16;

  private final ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);
  private DatagramChannel to;
  private DatagramChannel from;
  private CoalescingReader reader;
  private int sent;
  private int received;

  @BeforeEach
  void open() throws IOException {
    to = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    to.configureBlocking(false);
    from = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.2", 0));
    reader = CoalescingReader.open(to);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(to, from);
  }

  @Test
  void shouldEndTheOffloadForLoneDatagramsOfOneLength() throws IOException {
    transfer(OffloadDemand.WINDOW - 1, 1);
    assertTrue(reader.isOffloaded());

    for (int i = 0; i < 3 * OffloadDemand.WINDOW; i++) {
      transfer(1, 1);
      assertFalse(reader.isOffloaded());
    }
  }

  @Test
  void shouldKeepTheOffloadWhileAnyBurstsArrive() throws IOException {
    for (int i = 0; i < 5; i++) {
      transfer(1, 2);
      transfer(OffloadDemand.WINDOW - 2, 1);
      assertTrue(reader.isOffloaded());
    }
  }

  @Test
  void shouldResumeTheOffloadForManyBurstsButNotForOne() throws IOException {
    transfer(OffloadDemand.WINDOW, 1);
    transfer(1, BURST);
    transfer(OffloadDemand.WINDOW - BURST, 1);
    assertFalse(reader.isOffloaded());

    transfer(OffloadDemand.WINDOW / BURST, BURST);
    assertTrue(reader.isOffloaded());

    send(BURST);
    receive();
    assertTrue(reader.hasRest());
  }

  @Test
  void shouldNotEndTheOffloadWhileAMergedReadIsQueued() throws IOException {
    transfer(OffloadDemand.WINDOW - 1, 1);
    send(1);
    receive(); // ends the window

    transfer(1, BURST);

    assertEquals(sent, received);
  }

  private void transfer(int sends, int datagrams) throws IOException {
    for (int i = 0; i < sends; i++) {
      send(datagrams);
      reader.beginBatch();
      while (received < sent) {
        receive();
      }
      assertNull(reader.read(datagram));
    }
  }

  private void send(int datagrams) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocateDirect(datagrams * LENGTH);
    for (int i = 0; i < datagrams; i++) {
      bytes.putInt(i * LENGTH, sent++);
    }
    new SendingSocket(from)
        .send(bytes, datagrams == 1 ? 0 : LENGTH, (InetSocketAddress) to.getLocalAddress());
  }

  private void receive() throws IOException {
    InetSocketAddress[] source = {reader.read(datagram)};
    if (source[0] == null) {
      Await.BUSY.until(
          () -> "a datagram", () -> source[0] = reader.read(datagram), () -> source[0] != null);
    }
    assertEquals(from.getLocalAddress(), source[0]);
    assertEquals(LENGTH, datagram.position());
    assertEquals(received++, datagram.getInt(0));
  }
}
