package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A driver that many clients share reads the status messages for all of them, even with few duty
 * cycles.
 */
class SharedDriverTest {
  private static final int CLIENTS = 100;
  private static final int STREAM_ID = 10;
  @TempDir private Path base;

  /**
   * The status messages are queued after NAKs, or after data frames that are meant for receivers.
   */
  @ParameterizedTest
  @ValueSource(ints = {HeaderFlyweight.HDR_TYPE_NAK, HeaderFlyweight.HDR_TYPE_DATA})
  void shouldReadAStatusMessageForEachClientInOneDutyCycle(int typeInFront) throws IOException {
    MediaDriverContext context =
        new MediaDriverContext()
            .baseDirectory(base)
            .threadingMode(ThreadingMode.INVOKER)
            .errorHandler(Throwable::printStackTrace);
    try (DatagramChannel node = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        MediaDriverLauncher driver = MediaDriverLauncher.launch(context)) {
      Aeron aeron = driver.aeron();
      String channel = "aeron:udp?endpoint=127.0.0.1:" + node.socket().getLocalPort();
      int[] sessionIds = new int[CLIENTS];
      Arrays.setAll(sessionIds, i -> aeron.addExclusivePublication(channel, STREAM_ID).sessionId());
      SocketAddress clients = node.receive(ByteBuffer.allocate(DriverSettings.MTU_LENGTH));
      node.send(report(sessionIds[0]), clients);
      while (reports(driver) == 0) {
        driver.invoke();
      }
      for (int sessionId : sessionIds) {
        ByteBuffer other = report(sessionId);
        node.send(other.put(HeaderFlyweight.TYPE_FIELD_OFFSET, (byte) typeInFront), clients);
      }
      for (int sessionId : sessionIds) {
        node.send(report(sessionId), clients);
      }

      driver.invoke();

      assertEquals(1 + CLIENTS, reports(driver));
    }
  }

  private static long reports(MediaDriverLauncher driver) {
    int id = SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED.id();
    return driver.aeron().countersReader().getCounterValue(id);
  }

  private static ByteBuffer report(int sessionId) {
    ByteBuffer frame = ByteBuffer.allocateDirect(StatusMessageFlyweight.HEADER_LENGTH);
    new StatusMessageFlyweight(frame)
        .sessionId(sessionId)
        .streamId(STREAM_ID)
        .flags(StatusMessageFlyweight.SEND_SETUP_FLAG)
        .headerType(StatusMessageFlyweight.HDR_TYPE_SM)
        .frameLength(frame.capacity());
    return frame;
  }
}
