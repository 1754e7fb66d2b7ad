package io.hotpair.engine.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Program;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests killing real processes that use a lot of memory. */
class KilledProcessIT {
  private static final int KILLS = 5;

  /**
   * The polling thread may be descheduled for the whole teardown of the process, and then finds
   * both connections closed. The liveness connection therefore has to close first in only one of
   * five kills.
   */
  @Test
  void shouldDetectTheExitBeforeTheProcessIsTornDown() throws Exception {
    assumeTrue(SocketCalls.areSupported(), "lifelines take 64-bit Linux: not tested here");
    boolean isEarly = false;
    for (int kill = 0; kill < KILLS && !isEarly; kill++) {
      isEarly = isOrdinaryConnectionOpenAtTheEndOfTheLifeline();
    }
    assertTrue(isEarly, "both connections were closed at the same time, " + KILLS + " times");
  }

  private static boolean isOrdinaryConnectionOpenAtTheEndOfTheLifeline() throws Exception {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    AtomicInteger held = new AtomicInteger(-1);
    try (ServerSocketChannel ordinary = ServerSocketChannel.open().bind(any);
        ServerSocketChannel free = ServerSocketChannel.open().bind(any)) {
      InetSocketAddress address = (InetSocketAddress) free.getLocalAddress();
      free.close();
      try (LivenessServer lifelines =
          LivenessServer.listen(
              address, 9, null, (id, incarnation, isHeld) -> held.set(isHeld ? 1 : 0))) {
        Process process = start(address.getPort(), ordinary.socket().getLocalPort());
        try (SocketChannel connection = ordinary.accept()) {
          connection.configureBlocking(false);
          ByteBuffer said = ByteBuffer.allocate(8);
          while (held.get() != 1 || said.position() == 0) {
            lifelines.poll(System.nanoTime());
            assertTrue(connection.read(said) >= 0, "the process ended by itself");
            Thread.yield();
          }
          process.destroyForcibly();
          while (held.get() == 1) {
            lifelines.poll(System.nanoTime());
          }
          return connection.read(said) == 0;
        } finally {
          process.destroyForcibly();
          assertTrue(process.waitFor(20, TimeUnit.SECONDS));
          assertEquals(0, held.get());
        }
      }
    }
  }

  private static Process start(int lifelinePort, int ordinaryPort) throws Exception {
    List<String> options = List.of("-Xms512m", "-XX:+AlwaysPreTouch");
    return Program.java(options, HoldingProcess.class, lifelinePort, ordinaryPort).start();
  }
}
