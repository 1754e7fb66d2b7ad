package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.gateway.access.Accepted;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LingerTest {
  @Test
  void shouldWaitUntilThePeerClosesOrTheTimeIsUp() throws IOException {
    try (ServerSocketChannel server =
            ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        SocketChannel peer = SocketChannel.open(server.getLocalAddress());
        SocketChannel own = server.accept()) {
      own.configureBlocking(false);
      Linger linger = new Linger(new Accepted<>(own, own, new LogonReader.Logon(null, null)), 0);
      peer.write(ByteBuffer.allocate(10));
      assertFalse(linger.poll(0));
      assertEquals(-1, peer.read(ByteBuffer.allocate(1)));
      assertTrue(linger.poll(TimeUnit.SECONDS.toNanos(11)));
      peer.shutdownOutput();
      Await.BUSY.until("the peer's end", () -> linger.poll(0));
    }
  }
}
