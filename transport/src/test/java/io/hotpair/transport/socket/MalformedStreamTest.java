package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Subscription;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.HeaderFlyweight;
import io.hotpair.transport.Datagram;
import io.hotpair.transport.Group;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.keys.DatagramSeal;
import io.hotpair.transport.keys.DatagramSealTest;
import io.hotpair.transport.keys.WireKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A driver gets malformed datagrams on a live ingress stream, and keeps serving that stream. */
class MalformedStreamTest {
  private static final WireKey KEY = DatagramSealTest.key(1);

  private final DatagramSeal seal = new DatagramSeal();
  private DatagramChannel socket;
  private boolean isSigned;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldCountAndDropThem(boolean hasKey) throws IOException {
    isSigned = hasKey;
    try (Group group = new Group(Topology.Mode.UNICAST, 1);
        MediaDriverLauncher driver = launch(group);
        DatagramChannel channel = DatagramChannel.open()) {
      int port = group.topology.ingressPort(0);
      Subscription subscription =
          driver
              .aeron()
              .addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, Datagram.STREAM_ID);
      List<Integer> lengths = new ArrayList<>();
      group.onTurn(driver::invoke);
      group.onTurn(() -> subscription.poll((buffer, at, length, header) -> lengths.add(length), 9));
      socket = channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      socket.configureBlocking(false);
      group.await("the stream is open", this::connect);

      send(Datagram.setup().withInt(28, 1 << 30).toSend());
      send(Datagram.at(0).data(8).toSend());
      send(Datagram.at(0).padding(Integer.MAX_VALUE).toSend());
      send(Datagram.ofType(0x7F, 32).toSend());
      // One frame ends inside the next frame's payload, at bytes that look like a huge padding
      // frame.
      send(Datagram.at(64).data(96).withInt(32, Integer.MAX_VALUE - 8).toSend());
      send(Datagram.at(0).data(96).toSend());
      // The driver drops this datagram as too far ahead. It must not cause later datagrams to be
      // rejected.
      send(Datagram.at(100L * Datagram.TERM_LENGTH).data(64).toSend());
      send(Datagram.at(0).data(33).toSend());
      send(Datagram.at(160).data(34).toSend());
      group.await("the valid frames arrive", () -> lengths.size() == 3);

      assertEquals(List.of(1, 64, 2), lengths);
      FrameRejections rejected = driver.rejectedDatagrams();
      assertEquals(4, rejected.count(Reason.DATAGRAM), rejected::toString);
      assertEquals(1, rejected.count(Reason.STREAM), rejected::toString);
      assertEquals(2, group.errors.size(), group.errors::toString);
      assertTrue(
          group.errors.stream().allMatch(e -> e.contains("Rejected a datagram from 127.0.0.1")),
          group.errors::toString);
    }
  }

  private MediaDriverLauncher launch(Group group) {
    MediaDriverContext context =
        new MediaDriverContext()
            .threadingMode(ThreadingMode.INVOKER)
            .keys(isSigned ? () -> List.of(KEY) : null)
            .errorHandler(error -> group.errors.add(error.toString()));
    // This test's sender sends no heartbeats.
    context.driverAdjustment(driver -> driver.imageLivenessTimeoutNs(TimeUnit.HOURS.toNanos(1)));
    return MediaDriverLauncher.launch(context);
  }

  /** Takes one step of a sender's handshake; returns true once a status message has arrived. */
  private boolean connect() {
    ByteBuffer reply = ByteBuffer.allocate(Datagram.MTU);
    try {
      socket.read(reply);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int type = DatagramKind.of(reply);
    if (type == LifeFrame.QUESTION) {
      send(new LifeFrame().answer(reply, Datagram.INITIAL_TERM_ID, 0));
    } else if (type != HeaderFlyweight.HDR_TYPE_SM) {
      send(Datagram.setup().toSend());
    }
    return type == HeaderFlyweight.HDR_TYPE_SM;
  }

  private void send(ByteBuffer datagram) {
    try {
      socket.write(isSigned ? seal.seal(datagram, KEY) : datagram);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
