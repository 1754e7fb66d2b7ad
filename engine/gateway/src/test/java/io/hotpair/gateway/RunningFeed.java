package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.gateway.mold.MoldFeed;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.agrona.CloseHelper;

/** A feed on a thread of its own, with one receiver that checks every packet. */
final class RunningFeed implements AutoCloseable {
  /** A message is its length and the total in its first bytes. */
  record Received(String session, long number, List<String> messages, int length) {}

  final Queue<String> log = new ConcurrentLinkedQueue<>();
  final MoldFeed feed;

  private final DatagramChannel receiver = open("127.0.0.1");
  private final ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
  private final Thread thread = new Thread(this::run, "feed");
  private volatile boolean isClosed;

  RunningFeed(Settings cluster) throws IOException {
    feed =
        MoldFeed.launch(
            cluster
                .with(Setting.FEED_STREAM, "totals")
                .with(Setting.FEED_DESTINATION, "127.0.0.1:" + receiver.socket().getLocalPort())
                .with(Setting.FEED_REQUEST_LISTEN, "127.0.0.1:0"),
            log::add);
    thread.start();
    Await.THREADS.state(feed::whyNotReady, Objects::isNull);
  }

  static DatagramChannel open(String host) throws IOException {
    DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress(host, 0));
    channel.setOption(StandardSocketOptions.SO_RCVBUF, 1 << 20).configureBlocking(false);
    return channel;
  }

  private void run() {
    try (feed) {
      while (!isClosed) {
        if (feed.poll() == 0) {
          feed.awaitWork();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the next packet of a socket, or null. */
  Received poll(DatagramChannel channel) throws IOException {
    if (channel.receive(bytes.clear()) == null) {
      return null;
    }
    String session = new String(bytes.array(), 0, 10, StandardCharsets.US_ASCII);
    long number = bytes.flip().position(10).getLong();
    List<String> messages = new ArrayList<>();
    for (int left = bytes.getShort() & 0xFFFF; left > 0; left--) {
      int length = bytes.getShort() & 0xFFFF;
      messages.add(length == 0 ? "empty" : length + ":" + bytes.getLong(bytes.position()));
      bytes.position(bytes.position() + length);
    }
    assertFalse(bytes.hasRemaining());
    return new Received(session, number, messages, bytes.limit());
  }

  /** Skips the feed's packets until one fits. */
  Received await(Predicate<Received> condition) {
    return Await.THREADS.state(() -> poll(receiver), it -> it != null && condition.test(it));
  }

  Received awaitMessages() {
    return await(packet -> !packet.messages.isEmpty());
  }

  void request(DatagramChannel from, String session, long number, int count) throws IOException {
    ByteBuffer request = ByteBuffer.allocate(20).put(session.getBytes(StandardCharsets.US_ASCII));
    from.send(request.putLong(number).putShort((short) count).flip(), feed.requestAddress());
  }

  /** Repeats a request of the current session until it is answered, as a receiver does. */
  Received ask(DatagramChannel from, long number, int count) {
    return Await.COMMANDS.state(
        () -> {
          Received answer = poll(from);
          if (answer == null || answer.number != number) {
            request(from, String.valueOf(feed.session()), number, count);
          }
          return answer;
        },
        answer -> answer != null && answer.number == number);
  }

  long allocatedBytes() {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    return threads.getThreadAllocatedBytes(thread.getId());
  }

  @Override
  public void close() {
    isClosed = true;
    Await.await("the feed has stopped", () -> !thread.isAlive());
    CloseHelper.close(receiver);
  }
}
