package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Publication;
import io.aeron.Subscription;
import io.hotpair.transport.Group;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.keys.DatagramSealTest;
import io.hotpair.transport.keys.WireKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A relay without a key records a live sender's datagrams, and later sends them again. */
class ReplayIT {
  private static final WireKey KEY = DatagramSealTest.key(1);
  private static final int STREAM_ID = StreamKind.RECORDS.streamId();

  private final List<ByteBuffer> recorded = new ArrayList<>();
  private final List<Integer> received = new ArrayList<>();
  private Mode mode = Mode.RECORD;
  private DatagramChannel relay;
  private SocketAddress receiverAddress;
  private SocketAddress senderAddress;
  private Subscription subscription;

  private enum Mode {
    RECORD,
    /** Only challenges and their responses pass. */
    BLOCK,
    FORWARD
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDeliverEachMessageOnce(boolean isReceiverRestarted) throws IOException {
    try (Group group = new Group(Topology.Mode.UNICAST, 1);
        DatagramChannel channel = DatagramChannel.open()) {
      relay = channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      relay.configureBlocking(false);
      int port = group.topology.ingressPort(0);
      receiverAddress = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      group.useKeys(() -> List.of(KEY));
      MediaDriverLauncher receiver = subscribe(group, port);
      Publication publication =
          group
              .driver("sender")
              .aeron()
              .addExclusivePublication(
                  "aeron:udp?endpoint=127.0.0.1:" + relay.socket().getLocalPort(), STREAM_ID);
      group.onTurn(this::poll);
      group.await("message 1 is sent", () -> offer(publication, 1));
      group.await("message 1 arrives", () -> received.contains(1));

      mode = Mode.BLOCK;
      group.await("the receiver drops the stream", () -> subscription.hasNoImages());
      if (isReceiverRestarted) {
        group.kill(receiver);
        subscribe(group, port);
      }
      group.await("the recording opens the stream", () -> replay() && !subscription.hasNoImages());
      replay();
      mode = Mode.FORWARD;
      group.await("message 2 is sent", () -> offer(publication, 2));
      group.await("message 2 arrives", () -> received.contains(2));

      assertEquals(List.of(1, 2), received);
    }
  }

  private MediaDriverLauncher subscribe(Group group, int port) {
    MediaDriverLauncher driver = group.driver("receiver");
    subscription =
        driver.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, STREAM_ID);
    return driver;
  }

  private static boolean offer(Publication publication, int message) {
    return publication.offer(new UnsafeBuffer(new byte[] {(byte) message})) > 0;
  }

  private boolean replay() {
    recorded.forEach(datagram -> send(datagram, receiverAddress));
    return true;
  }

  private void poll() {
    subscription.poll((buffer, at, length, header) -> received.add((int) buffer.getByte(at)), 10);
    ByteBuffer datagram = ByteBuffer.allocate(DriverSettings.MTU_LENGTH);
    for (SocketAddress from = receive(datagram); from != null; from = receive(datagram)) {
      boolean isFromSender = !from.equals(receiverAddress);
      senderAddress = isFromSender ? from : senderAddress;
      int type = DatagramKind.of(datagram);
      boolean isChallenge = type == LifeFrame.QUESTION || type == LifeFrame.ANSWER;
      datagram.flip();
      if (mode == Mode.RECORD && isFromSender && !isChallenge) {
        recorded.add(ByteBuffer.allocate(datagram.limit()).put(datagram.duplicate()).flip());
      }
      if (mode != Mode.BLOCK || isChallenge) {
        send(datagram, isFromSender ? receiverAddress : senderAddress);
      }
    }
  }

  private SocketAddress receive(ByteBuffer datagram) {
    try {
      return relay.receive(datagram.clear());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(ByteBuffer datagram, SocketAddress to) {
    try {
      relay.send(datagram.duplicate(), to);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
