package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PacketBuffersTest {
  private static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return bytes;
  }

  @Test
  void shouldKeepUnsentPacketsWhileTheBufferGrows() {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    Downstream downstream = new Downstream(Channels.newChannel(sent), false);
    downstream.accept(0, 1);
    List<byte[]> messages =
        List.of(bytes(10), bytes(PacketBuffers.INITIAL_CAPACITY), bytes(60_000));
    messages.forEach(each -> downstream.send(0, new UnsafeBuffer(each), 0, each.length));
    downstream.flush();

    ByteBuffer packets = ByteBuffer.wrap(sent.toByteArray());
    packets.position(Short.BYTES + packets.getChar(0));
    for (byte[] message : messages) {
      int end = packets.getChar() + packets.position();
      assertArrayEquals(message, Arrays.copyOfRange(packets.array(), end - message.length, end));
      packets.position(end);
    }
    assertFalse(packets.hasRemaining());
  }

  @Test
  void shouldDoubleTheCapacityUpToTheLimit() {
    ByteBuffer full = PacketBuffers.allocate().position(PacketBuffers.INITIAL_CAPACITY);
    ByteBuffer doubled = PacketBuffers.grow(full, 1, 3_000);
    assertEquals(2_048, doubled.capacity());
    assertEquals(3_000, PacketBuffers.grow(doubled, 1_500, 3_000).capacity());
  }

  @Test
  void shouldReadTheLongestPacketAfterAShortOne() throws IOException, RefusedException {
    List<byte[]> operations = List.of(bytes(10), bytes(Soup.MAX_PAYLOAD_LENGTH - Long.BYTES));
    ByteBuffer input = ByteBuffer.allocate(2 * Soup.MAX_PACKET_LENGTH);
    for (byte[] each : operations) {
      input.putShort((short) (1 + Long.BYTES + each.length));
      input.put(Soup.UNSEQUENCED_DATA).putLong(1).put(each);
    }
    ReadableByteChannel channel =
        Channels.newChannel(new ByteArrayInputStream(input.array(), 0, input.position()));
    Received received = new Received(new ArrayList<>());
    PacketReader reader = new PacketReader();
    while (reader.read(channel) > 0) {
      for (; reader.hasPacket(); reader.take()) {
        assertTrue(reader.handle(received));
      }
    }
    assertEquals(2, received.operations().size());
    assertArrayEquals(operations.get(0), received.operations().get(0));
    assertArrayEquals(operations.get(1), received.operations().get(1));
  }

  private record Received(List<byte[]> operations) implements PacketReader.OperationHandler {
    @Override
    public boolean offer(long number, DirectBuffer buffer, int offset, int length) {
      byte[] copy = new byte[length];
      buffer.getBytes(offset, copy);
      return operations.add(copy);
    }

    @Override
    public boolean query(long id, QueryKind kind, DirectBuffer query) {
      throw new AssertionError("no query was sent");
    }
  }
}
