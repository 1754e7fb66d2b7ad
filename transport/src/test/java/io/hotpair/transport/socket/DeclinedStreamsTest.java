package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeclinedStreamsTest {
  private final List<String> sent = new ArrayList<>();
  private boolean isDeclining;
  private final DeclinedStreams streams =
      new DeclinedStreams(
          () -> isDeclining,
          (message, to, recipient) ->
              sent.add(to.getPort() + " " + new StatusMessageFlyweight(message).flags()));

  private int flagsOfStatusTo(int port, long nowNs) {
    ByteBuffer bytes =
        ByteBuffer.allocate(StatusMessageFlyweight.HEADER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    StatusMessageFlyweight status = new StatusMessageFlyweight(bytes).sessionId(port);
    streams.onStatus(
        bytes, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null, nowNs);
    return status.flags();
  }

  @Test
  void shouldAskEachSenderOnceToResumeThatIsStillThere() {
    assertEquals(0, flagsOfStatusTo(1, 0));
    isDeclining = true;
    assertEquals(DeclinedStreams.FLAG, flagsOfStatusTo(2, 0));
    flagsOfStatusTo(3, 10 * Destinations.PROBE_NS);
    flagsOfStatusTo(3, 11 * Destinations.PROBE_NS);
    streams.poll();
    assertEquals(List.of(), sent);

    isDeclining = false;
    streams.poll();
    streams.poll();

    assertEquals(List.of("3 " + StatusMessageFlyweight.SEND_SETUP_FLAG), sent);
  }
}
