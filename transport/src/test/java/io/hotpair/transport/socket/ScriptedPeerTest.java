package io.hotpair.transport.socket;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.hotpair.testing.TextAssertions;
import io.hotpair.transport.Datagram;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.keys.DatagramSealTest;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.KnownClient.Owners;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain socket is the peer of a real driver, whose clock only the test advances. */
@EnabledOnOs(OS.LINUX)
class ScriptedPeerTest {
  private static final long STEP_NS = 1_000_000;

  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final ByteBuffer datagram = ByteBuffer.allocateDirect(4 * Datagram.MTU);
  private long nowNs;
  private MediaDriverLauncher driver;
  private DatagramChannel peer;
  private InetSocketAddress address;
  private Subscription subscription;
  private SendChannelEndpoint endpoint;
  private int received;

  @BeforeEach
  void openPeer() throws IOException {
    peer = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    peer.configureBlocking(false);
  }

  private void launch(MediaDriverContext context) {
    driver =
        MediaDriverLauncher.launch(
            context
                .name("scripted")
                .threadingMode(ThreadingMode.INVOKER)
                .clientInvoker(true)
                .driverAdjustment(this::adjust)
                .errorHandler(errors::add));
  }

  private MediaDriver.Context adjust(MediaDriver.Context context) {
    SendChannelEndpointSupplier endpoints = context.sendChannelEndpointSupplier();
    return context
        .nanoClock(() -> nowNs)
        .sendChannelEndpointSupplier((channel, status, settings) -> {
          endpoint = endpoints.newInstance(channel, status, settings);
          return endpoint;
        });
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(driver, peer);
  }

  private int step() {
    nowNs += STEP_NS;
    return turn();
  }

  private int turn() {
    return driver.invoke() + (subscription == null ? 0 : poll());
  }

  private int poll() {
    return subscription.poll((buffer, at, length, header) -> received++, 100);
  }

  private void send(ByteBuffer bytes, int segmentLength) {
    try {
      new SendingSocket(peer).send(bytes, segmentLength, address);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void subscribe() {
    launch(new MediaDriverContext());
    subscription =
        driver.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", Datagram.STREAM_ID);
    await("the port", this::turn, () -> subscription.resolvedEndpoint() != null);
    int port = Integer.parseInt(subscription.resolvedEndpoint().replaceFirst(".*:", ""));
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    send(Datagram.setup().toSend(), 0);
    await("the image", this::turn, subscription::isConnected);
    send(Datagram.at(0).data(64).toSend(), 0);
    await("the first message", this::turn, () -> received == 1);
  }

  /** The limit of 64 reads in a duty cycle falls inside the second burst. */
  @ParameterizedTest
  @ValueSource(ints = {0, 87})
  void shouldReadABurstToItsEnd(int malformed) {
    subscribe();
    ByteBuffer all = ByteBuffer.allocateDirect(88 * 64).position(malformed * 64);
    for (int i = 1; all.hasRemaining(); i++) {
      all.put(Datagram.at(i * 64L).data(64).toSend());
    }

    send(all.slice(0, 44 * 64), 64);
    send(all.slice(44 * 64, 44 * 64), 64);

    await("all messages", this::turn, () -> received == 1 + 88 - malformed);
    assertEquals(malformed, driver.rejectedDatagrams().total());
  }

  /** After lone datagrams, a socket is taken to be empty after one read. */
  @Test
  void shouldReadABurstThatFollowsLoneDatagrams() {
    subscribe();
    for (int round = 0; round < 30; round++) {
      int end = received + (round % 3 == 2 ? 3 : 1);
      ByteBuffer burst = ByteBuffer.allocateDirect(3 * 64);
      for (int i = received; i < end; i++) {
        burst.put(Datagram.at(i * 64L).data(64).toSend());
      }
      send(burst.flip(), 64);
      await("the messages", () -> driver.invokeInARow() + turn(), () -> received == end);
    }
  }

  /** A node that stops reports a failed write with a single call (J4). */
  @Test
  void shouldSendInOneCallEvenIfADatagramHasEndedTheWait() throws IOException {
    subscribe();
    InetSocketAddress subscribed = address;
    ExclusivePublication publication = connect();
    IdleStrategy idle = driver.idleStrategy();
    for (int round = 0; round < 30; round++) {
      int end = received + 1;
      new SendingSocket(peer).send(Datagram.at(received * 64L).data(64).toSend(), 0, subscribed);
      idle.idle();
      assertTrue(publication.offer(new UnsafeBuffer(new byte[8])) > 0);

      driver.invokeInARow();

      await("the message", () -> 0, () -> receives(HeaderFlyweight.HDR_TYPE_DATA));
      await("the datagram", () -> driver.invokeInARow() + poll(), () -> received == end);
    }
  }

  @Test
  void shouldDropAllOfABurstThatArrivesDuringAPartition() {
    subscribe();
    ByteBuffer burst = ByteBuffer.allocateDirect(44 * 64);
    while (burst.hasRemaining()) {
      burst.put(Datagram.at(64).data(64).toSend());
    }
    driver.cut(address.getPort(), true);
    send(burst.flip(), 64);
    IntStream.range(0, 10).forEach(cycle -> turn());

    driver.cut(address.getPort(), false);
    IntStream.range(0, 10).forEach(cycle -> turn());

    assertEquals(1, received);
  }

  @Test
  void shouldRequestNothingForDataBeyondTheWindow() {
    subscribe();

    send(Datagram.at(Datagram.TERM_LENGTH * 3L / 4).data(64).toSend(), 0);

    for (int i = 0; i < 200; i++) {
      step();
      assertFalse(receives(HeaderFlyweight.HDR_TYPE_NAK));
    }
    send(Datagram.at(64).data(64).toSend(), 0);
    await("the next message", this::turn, () -> received == 2);
  }

  @Test
  void shouldRequestAGapWhileDatagramsKeepArriving() {
    subscribe();
    step();

    // The cycles find the gap, wait for the NAK delay, and send the NAK.
    for (int i = 2; i < 6; i++) {
      send(Datagram.at(i * 64L).data(64).toSend(), 0);
      long bytes = count(SystemCounterDescriptor.BYTES_RECEIVED);
      await(
          "the datagram", this::step, () -> count(SystemCounterDescriptor.BYTES_RECEIVED) > bytes);
    }

    assertEquals(1, driver.naksSent());
  }

  private long count(SystemCounterDescriptor counter) {
    return driver.aeron().countersReader().getCounterValue(counter.id());
  }

  @Test
  void shouldWarnIfOnlySmallDatagramsArrive() {
    subscribe();

    for (int i = 0; i < 2_000 && errors.isEmpty(); i++) {
      send(Datagram.at(64 + Datagram.MTU).heartbeat().toSend(), 0);
      step();
    }

    assertEquals(1, errors.size());
    TextAssertions.assertContains(errors.get(0).getMessage(), "MTU is probably too small");
  }

  private ExclusivePublication publish(String parameters) {
    String channel = "aeron:udp?term-length=64k|endpoint=127.0.0.1:" + peer.socket().getLocalPort();
    return driver.aeron().addExclusivePublication(channel + parameters, Datagram.STREAM_ID);
  }

  private static ByteBuffer statusOf(ExclusivePublication publication) {
    ByteBuffer status =
        Datagram.ofType(HeaderFlyweight.HDR_TYPE_SM, StatusMessageFlyweight.HEADER_LENGTH).toSend();
    new StatusMessageFlyweight(status)
        .sessionId(publication.sessionId())
        .streamId(publication.streamId())
        .consumptionTermId(publication.initialTermId())
        .receiverWindowLength(8192)
        .flags(Segments.ACCEPTED_FLAG);
    return status;
  }

  /** Returns a stream whose first message, of 64 bytes with its header, has arrived. */
  private ExclusivePublication connect() {
    ExclusivePublication publication = publish("");
    await("the setup frame", this::turn, () -> receives(HeaderFlyweight.HDR_TYPE_SETUP));
    send(statusOf(publication), 0);
    await("the offer", this::turn, () -> publication.offer(new UnsafeBuffer(new byte[32])) > 0);
    await("the data", this::turn, () -> receives(HeaderFlyweight.HDR_TYPE_DATA));
    return publication;
  }

  @Test
  void shouldServeANakThatIsQueuedBehindAStatusMessage() {
    launch(new MediaDriverContext());
    ExclusivePublication publication = connect();
    ByteBuffer nak =
        Datagram.ofType(HeaderFlyweight.HDR_TYPE_NAK, NakFlyweight.HEADER_LENGTH).toSend();
    new NakFlyweight(nak)
        .sessionId(publication.sessionId())
        .streamId(publication.streamId())
        .termId(publication.initialTermId())
        .length(64);

    send(statusOf(publication), 0);
    send(nak, 0);

    await("the retransmission", this::turn, () -> receives(HeaderFlyweight.HDR_TYPE_DATA));
    assertEquals(List.of(), errors);
  }

  @Test
  void shouldSendABacklogAndItsShortEndInOneBurst() {
    launch(new MediaDriverContext());
    ExclusivePublication publication = connect();
    CoalescingReader reader = CoalescingReader.open(peer);
    for (int length : new int[] {1376, 1376, 8}) {
      assertTrue(publication.offer(new UnsafeBuffer(new byte[length])) > 0);
    }

    driver.send();

    await("the burst", () -> 0, () -> reader.read(datagram) != null);
    for (int length : new int[] {1408, 64}) {
      assertTrue(reader.hasRest());
      reader.read(datagram);
      assertEquals(length, datagram.position());
    }
  }

  /** Aeron's sender reads its status messages early if this counter has risen. */
  @Test
  void shouldCountARefusedDatagramAsAShortSend() throws IOException {
    launch(new MediaDriverContext());
    List<ExclusivePublication> publications = List.of(connect(), connect());
    peer.connect(peer.getLocalAddress()); // closes the port for everybody else

    for (ExclusivePublication publication : publications) {
      assertTrue(publication.offer(new UnsafeBuffer(new byte[8])) > 0);
    }
    driver.send();

    assertEquals(1, count(SystemCounterDescriptor.SHORT_SENDS));
  }

  /** The first burst meets a closed port, so the socket refuses the second one. */
  private void leaveABurstWaiting() throws IOException {
    for (ExclusivePublication publication : List.of(connect(), connect())) {
      for (int i = 0; i < 3; i++) {
        assertTrue(publication.offer(new UnsafeBuffer(new byte[1200])) > 0);
      }
    }

    peer.connect(peer.getLocalAddress()); // closes the port for everybody else
    driver.send();
    peer.disconnect();
  }

  @Test
  void shouldSendARefusedBurstLater() throws IOException {
    launch(new MediaDriverContext());

    leaveABurstWaiting();

    await(
        "the second burst",
        this::turn,
        () -> receives(HeaderFlyweight.HDR_TYPE_DATA) && ++received == 3);
  }

  /**
   * The driver unmaps a stream's term after it has unregistered the stream. Loopback refuses a
   * burst only once, so the test unregisters the streams without waiting for them to linger.
   */
  @Test
  void shouldDropTheWaitingBurstOfAClosedStream() throws Exception {
    launch(new MediaDriverContext());
    leaveABurstWaiting();

    Field field = SendChannelEndpoint.class.getDeclaredField("publicationBySessionAndStreamId");
    field.setAccessible(true);
    for (Object stream : List.copyOf(((Map<?, ?>) field.get(endpoint)).values())) {
      endpoint.unregisterForSend((NetworkPublication) stream);
    }

    for (int i = 0; i < 20; i++) {
      turn();
      assertFalse(receives(HeaderFlyweight.HDR_TYPE_DATA));
    }
    assertEquals(List.of(), errors);
  }

  @Test
  void shouldReportWhatASeparateSocketHasSent() throws IOException {
    SendingSockets sockets = new SendingSockets(StandardProtocolFamily.INET, false);
    try (DatagramChannel shared =
        DatagramChannel.open().bind(new InetSocketAddress("127.0.0.2", 0))) {
      sockets.onOpen(shared);
      ByteBuffer data = Datagram.at(0).data(64).toSend();

      assertEquals(
          64, sockets.sendSeparately(0, data, 0, (InetSocketAddress) peer.getLocalAddress()));

      await("the datagram", () -> 0, () -> receives(HeaderFlyweight.HDR_TYPE_DATA));
      assertEquals(shared.socket().getLocalAddress(), address.getAddress());
      assertNotEquals(shared.socket().getLocalPort(), address.getPort());
    } finally {
      sockets.onClose();
    }
  }

  @Test
  void shouldSendNothingToAClientWhoseKeyIsUnknown() {
    KnownClient market =
        new KnownClient("market", List.of(DatagramSealTest.key(2)), List.of(new Owners(1, 1)));
    launch(
        new MediaDriverContext()
            .keys(() -> List.of(DatagramSealTest.key(1)))
            .knownClients(() -> List.of(market)));
    publish("|control=127.0.0.1:0|alias=revoked");
    turn();
    int sessionId = publish("|control=127.0.0.1:0|alias=market").sessionId();

    await("a setup frame", this::turn, () -> receives(HeaderFlyweight.HDR_TYPE_SETUP));

    assertEquals(sessionId, new SetupFlyweight(datagram).sessionId());
  }

  /** Reads one datagram, and returns whether it has this type and is not a heartbeat. */
  private boolean receives(int type) {
    try {
      if (!(peer.receive(datagram.clear()) instanceof InetSocketAddress source)) {
        return false;
      }
      address = source;
      return DatagramKind.of(datagram) == type && datagram.getInt(0) != 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
