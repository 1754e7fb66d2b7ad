package io.hotpair.transport.socket;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.DefaultReceiveChannelEndpointSupplier;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.HeaderFlyweight;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.keys.DatagramSealTest;
import io.hotpair.transport.keys.WireKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests N4 with real drivers. A relay between them sees how the datagrams cross the kernel. */
@EnabledOnOs(OS.LINUX)
class BurstsTest {

  private static final int MESSAGES = 3_000;
  private static final int BACKLOG = 85; // more than one turn reads
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final List<Integer> bursts = new ArrayList<>();
  private final ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[1400]);
  private MediaDriverLauncher sender;
  private MediaDriverLauncher receiver;
  private ExclusivePublication publication;
  private Subscription subscription;
  private DatagramChannel relay;
  private CoalescingReader reader;
  private InetSocketAddress senderAddress;
  private InetSocketAddress receiverAddress;
  private StreamKind stream = StreamKind.RECORDS;
  private boolean areBurstsLost;
  private int queueLength = Integer.MAX_VALUE;
  private int padded;
  private int offered;
  private int received;

  @AfterEach
  void close() {
    CloseHelper.closeAll(sender, receiver, relay);
  }

  private MediaDriverContext context(String name) {
    return new MediaDriverContext()
        .name(name)
        .threadingMode(ThreadingMode.INVOKER)
        .errorHandler(errors::add);
  }

  private void connect(MediaDriverContext from, MediaDriverContext to) throws IOException {
    sender = MediaDriverLauncher.launch(from);
    receiver = MediaDriverLauncher.launch(to);
    relay = DatagramChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 4 << 20);
    relay.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
    reader = CoalescingReader.open(relay);
    subscription =
        receiver.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", stream.streamId());
    await("the port", receiver::invoke, () -> subscription.resolvedEndpoint() != null);
    receiverAddress =
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(),
            Integer.parseInt(subscription.resolvedEndpoint().split(":", -1)[1]));
    publication =
        sender
            .aeron()
            .addExclusivePublication(
                "aeron:udp?term-length=256k|endpoint=127.0.0.1:" + relay.socket().getLocalPort(),
                stream.streamId());
    await(
        "the connection",
        this::turn,
        () -> publication.isConnected() && subscription.isConnected());
  }

  private static int lengthOf(int number) {
    return number % 50 == 49 ? 8 : 1100 + number * 37 % 277;
  }

  private void offer(int count) {
    for (; offered < count; offered++) {
      message.setMemory(0, lengthOf(offered), (byte) offered);
      if (publication.offer(message, 0, lengthOf(offered)) < 0) {
        return;
      }
    }
  }

  private int turn() {
    return sender.invoke() + forward() + receiver.invoke() + deliver();
  }

  private int deliver() {
    return subscription.poll(
        (buffer, offset, length, header) -> {
          assertEquals(lengthOf(received), length);
          assertEquals((byte) received++, buffer.getByte(offset + length - 1));
        },
        Integer.MAX_VALUE);
  }

  private int forward() {
    int work = 0;
    int inBurst = 0;
    for (InetSocketAddress from; (from = reader.read(datagram)) != null; work++) {
      boolean isReply = from.equals(receiverAddress);
      senderAddress = isReply ? senderAddress : from;
      padded += datagram.get(HeaderFlyweight.VERSION_FIELD_OFFSET) < 0 ? 1 : 0;
      try {
        boolean isLost = areBurstsLost && (inBurst > 0 || reader.hasRest());
        if (++inBurst <= queueLength && !isLost) {
          relay.send(datagram.flip(), isReply ? senderAddress : receiverAddress);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (!reader.hasRest()) {
        bursts.add(inBurst);
        inBurst = 0;
      }
    }
    return work;
  }

  private void transferAll() {
    await(
        "all messages",
        () -> {
          offer(MESSAGES);
          return turn();
        },
        () -> received == MESSAGES);
    assertEquals(0, receiver.rejectedDatagrams().total());
    assertEquals(List.of(), errors);
  }

  @ParameterizedTest
  @CsvSource({"INVOKER, false", "INVOKER, true", "SHARED, false", "DEDICATED, true"})
  void shouldSendABacklogInBoundedBursts(ThreadingMode mode, boolean hasKeys) throws IOException {
    Supplier<List<WireKey>> keys = hasKeys ? () -> List.of(DatagramSealTest.key(1)) : null;
    connect(context("sender").threadingMode(mode).keys(keys), context("receiver").keys(keys));

    transferAll();

    assertTrue(padded > 0);
    assertTrue(Collections.max(bursts) > 8 && Collections.max(bursts) <= 44, bursts::toString);
  }

  @Test
  void shouldSendALoneDatagramInTheSameCall() throws IOException {
    connect(context("sender"), context("receiver"));
    offer(1);

    sender.send();

    await(
        "the message",
        () -> forward() + receiver.invoke(),
        () -> subscription.poll((buffer, offset, length, header) -> {}, 1) == 1);
  }

  /** A thread that has waited for an fsync must not fall further behind in each cycle. */
  @Test
  void shouldReadABacklogAfterAPauseBeyondTheUsualTimeLimit() {
    stream = StreamKind.CONTROL;

    // A row's time limit is in real time, which a busy host can use up. Only that allows a repeat.
    await(
        "a row within its time limit",
        () -> {
          buildBacklogDuringPause();
          long startNs = System.nanoTime();
          receiver.invokeInARow(96, 1);
          long rowNs = System.nanoTime() - startNs;
          int count = deliver();
          assertTrue(
              count == BACKLOG || rowNs >= PAUSE_NS / 10,
              () -> "the row ended after " + rowNs + " ns, with " + count + " messages");
          return count == BACKLOG;
        });
  }

  /** Uses new drivers, because only a new stream's window is sure to hold the whole backlog. */
  private void buildBacklogDuringPause() throws IOException {
    close();
    offered = 0;
    received = 0;
    connect(context("sender"), context("receiver"));
    long endNs = System.nanoTime() + PAUSE_NS;
    await(
        "the backlog",
        () -> {
          offer(BACKLOG);
          return sender.invoke() + forward(); // only the receiver pauses
        },
        () ->
            System.nanoTime() - endNs >= 0
                && offered == BACKLOG
                && sender.invoke() + forward() == 0);
  }

  /** An external driver, or a node of an earlier release, would reject or store the padding. */
  @Test
  void shouldPadNothingForAReceiverThatHasNotAskedForIt() throws IOException {
    connect(
        context("sender"),
        context("receiver")
            .driverAdjustment(it ->
                it.receiveChannelEndpointSupplier(new DefaultReceiveChannelEndpointSupplier())));

    transferAll();

    assertEquals(0, padded);
    assertEquals(1, Collections.max(bursts));
  }

  @Test
  void shouldShortenTheBurstsThatAQueueDrops() throws IOException {
    queueLength = 4;
    connect(context("sender"), context("receiver"));

    transferAll();

    int dropped = bursts.stream().mapToInt(count -> Math.max(0, count - queueLength)).sum();
    assertTrue(dropped > 0 && dropped < MESSAGES / 5, dropped + " datagrams were dropped");
  }

  @Test
  void shouldDeliverOverAPathThatDropsEveryBurst() throws IOException {
    areBurstsLost = true;
    connect(context("sender"), context("receiver"));

    transferAll();

    int lost = bursts.stream().filter(count -> count > 1).mapToInt(count -> count).sum();
    assertTrue(lost > 0 && lost < MESSAGES / 5, lost + " datagrams were lost");
  }

  @Test
  void shouldSendNoBurstsOfControlFrames() throws IOException {
    stream = StreamKind.CONTROL;
    connect(context("sender"), context("receiver"));

    transferAll();

    assertEquals(1, Collections.max(bursts));
  }

  /** A network card merges any datagrams of one length, which no mark identifies. */
  @ParameterizedTest
  @ValueSource(ints = {0, 40})
  void shouldSplitAReadAtTheLengthThatTheKernelStates(int segmentLength) throws IOException {
    relay = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    reader = CoalescingReader.open(relay);
    ByteBuffer sent = ByteBuffer.allocateDirect(100);
    IntStream.range(0, 100).forEach(at -> sent.put(at, (byte) at));
    try (DatagramChannel from =
        DatagramChannel.open().bind(new InetSocketAddress("127.0.0.2", 0))) {
      new SendingSocket(from)
          .send(sent, segmentLength, (InetSocketAddress) relay.getLocalAddress());

      for (int at = 0; at < 100; at += datagram.limit()) {
        assertEquals(from.getLocalAddress(), reader.read(datagram));
        int length = segmentLength == 0 ? 100 : Math.min(segmentLength, 100 - at);
        assertEquals(sent.slice(at, length), datagram.flip());
      }
    }
    assertFalse(reader.hasRest());
  }

  @Test
  void shouldReturnEmptyDatagramsButNoTruncatedOnes() throws IOException {
    relay = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    reader = CoalescingReader.open(relay);
    InetSocketAddress to = (InetSocketAddress) relay.getLocalAddress();
    ByteBuffer small = ByteBuffer.allocateDirect(100);
    try (SendingSocket from = new SendingSocket(DatagramChannel.open())) {
      from.send(ByteBuffer.allocateDirect(0), 0, to);
      from.send(ByteBuffer.allocateDirect(160), 40, to);
    }

    for (int length : new int[] {0, 40, 40}) {
      assertNotNull(reader.read(small));
      assertEquals(length, small.position());
    }
    assertFalse(reader.hasRest());
  }

  @Test
  void shouldNotSendABurstAsOneDatagramIfTheKernelRefusesToSegmentIt() throws IOException {
    relay = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    InetSocketAddress to = (InetSocketAddress) relay.getLocalAddress();
    try (SendingSocket socket = new SendingSocket(relay)) {
      assertThrows(IOException.class, () -> socket.send(datagram.limit(100), 1 << 16, to));
    }
    assertFalse(relay.isOpen());
  }

  @Test
  void shouldTakeOnlyDataForPadded() {
    datagram.put(HeaderFlyweight.VERSION_FIELD_OFFSET, (byte) 0xFF);
    datagram.put(HeaderFlyweight.TYPE_FIELD_OFFSET, (byte) HeaderFlyweight.HDR_TYPE_SM);

    Segments.removePadding(datagram.position(512));

    assertEquals(512, datagram.position());
  }

  @Test
  void shouldFindThatTheOffloadsWork() throws IOException {
    assertEquals(Offloads.Result.WORKING, Offloads.test(1408));
    assertEquals(Offloads.Result.WORKING, Offloads.test(65_504));
  }
}
