package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.StatusMessageFlyweight;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One driver for many clients hears the reports to all of them, however few turns it gets. */
@Timeout(60)
class SharedDriverTest {
  private static final int CLIENTS = 100;
  private static final int STREAM_ID = 10;
  @TempDir private Path base;

  @Test
  void shouldReadAReportForEachClientInOneTurn() throws IOException {
    MediaDriver.Context context =
        DriverSettings.forClients(CLIENTS)
            .threadingMode(ThreadingMode.INVOKER)
            .aeronDirectoryName(base.resolve("driver").toString());
    try (DatagramChannel node = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        MediaDriver driver = MediaDriver.launch(context);
        Aeron aeron =
            Aeron.connect(
                new Aeron.Context()
                    .aeronDirectoryName(driver.aeronDirectoryName())
                    .useConductorAgentInvoker(true)
                    .driverAgentInvoker(driver.sharedAgentInvoker()))) {
      String channel = "aeron:udp?endpoint=127.0.0.1:" + node.socket().getLocalPort();
      int[] sessionIds = new int[CLIENTS];
      Arrays.setAll(sessionIds, i -> aeron.addExclusivePublication(channel, STREAM_ID).sessionId());
      SocketAddress clients = node.receive(ByteBuffer.allocate(DriverSettings.MTU_LENGTH));
      for (int sessionId : sessionIds) {
        node.send(report(sessionId), clients);
      }

      long heard = 0;
      while (heard == 0) {
        driver.sharedAgentInvoker().invoke();
        heard =
            aeron
                .countersReader()
                .getCounterValue(SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED.id());
      }

      assertEquals(CLIENTS, heard);
    }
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
