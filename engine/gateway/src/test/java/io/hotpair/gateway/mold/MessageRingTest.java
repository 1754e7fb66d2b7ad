package io.hotpair.gateway.mold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.Output;
import io.hotpair.gateway.access.FeedSession;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class MessageRingTest {
  private static final FeedSession SESSION = new FeedSession(-5, "trades", 1);

  private final MessageRing ring = new MessageRing(1 << 17);
  private final Packet packet = new Packet(1472);

  /** Each byte of a message is its number, and its length follows from that number too. */
  private record Numbered(
      long number,
      DirectBuffer buffer,
      long epoch,
      long sequence,
      long timestampNs,
      boolean possibleRepeat,
      int offset)
      implements Output {
    static Numbered of(long number) {
      UnsafeBuffer bytes = new UnsafeBuffer(new byte[lengthOf(number)]);
      bytes.setMemory(0, bytes.capacity(), (byte) number);
      return new Numbered(number, bytes, 1, 1, 1, false, 0);
    }

    @Override
    public int length() {
      return buffer.capacity();
    }
  }

  private static int lengthOf(long number) {
    return number % 997 == 0 ? 60_000 : (int) (number % 200);
  }

  private void assertIntact(long first) {
    ByteBuffer bytes = packet.finish().position(Packet.HEADER_LENGTH);
    assertTrue(packet.count() > 0);
    for (long number = first; number < first + packet.count(); number++) {
      assertEquals(lengthOf(number), bytes.getShort() & 0xFFFF);
      for (int i = lengthOf(number); i > 0; i--) {
        assertEquals((byte) number, bytes.get());
      }
    }
  }

  @Test
  void shouldNeverReturnAMessageThatTheWriterHasOvertaken() {
    ring.restart(SESSION, 1);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> LongStream.range(1, 2_000_000).forEach(number -> ring.add(Numbered.of(number))));
    for (long tries = 0; !writer.isDone(); tries++) {
      long number = ring.next() - 1 - tries % 1400;
      if (ring.fill(packet, SESSION, number, 20)) {
        assertIntact(number);
      }
    }
    writer.join();

    assertTrue(ring.fill(packet, SESSION, 1_999_500, 20));
    assertIntact(1_999_500);
    assertFalse(ring.fill(packet, SESSION, 1_998_000, 20));
    assertFalse(ring.fill(packet, SESSION, 2_000_000, 20));
    assertFalse(ring.fill(packet, new FeedSession(-5, "trades", 2), 1_999_500, 20));
  }

  /** The value follows from the description in docs/develop/feed.md. */
  @Test
  void shouldKeepTheDerivationOfASession() {
    assertEquals("tiUNhLxy4w", SESSION.toString());
  }
}
