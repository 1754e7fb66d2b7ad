package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.Datagram;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class SegmentsTest {
  private final Segments segments = new Segments();

  @Test
  void shouldPadWithZerosAndKeepEachDatagramIntact() {
    segments.begin(128);
    segments.add(Datagram.at(0).data(128).withInt(80, -1).toSend()); // another client's data
    segments.begin(128);
    ByteBuffer first = Datagram.at(0).data(64).toSend();
    ByteBuffer second = Datagram.at(64).data(128).toSend();
    segments.add(first);
    segments.add(second);

    ByteBuffer received = ByteBuffer.allocate(128).put(segments.padded().slice(0, 128));

    assertEquals(ByteBuffer.allocate(62), received.slice(64, 62));
    Segments.removePadding(received);
    assertEquals(first, received.flip());
    assertEquals(first, segments.datagram(0));
    assertEquals(second, segments.datagram(1));
  }

  @Test
  void shouldKeepTheMarkOfADatagramThatStatesNoPadding() {
    Datagram marked = Datagram.at(0).data(64).withInt(4, 0x0001C080).withInt(60, 64 << 16);
    ByteBuffer received = marked.received();

    Segments.removePadding(received);

    assertEquals((byte) 0x80, received.get(4));
  }
}
