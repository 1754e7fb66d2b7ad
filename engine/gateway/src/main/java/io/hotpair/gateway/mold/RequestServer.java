package io.hotpair.gateway.mold;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.gateway.access.FeedSession;
import io.hotpair.gateway.access.RateLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Answers re-requests from memory, or else from the nodes' logs. It has a thread and a media driver
 * of its own, so that it never delays the feed. Hosts take turns. Not thread-safe.
 */
final class RequestServer implements AutoCloseable {
  private static final int MAX_HOSTS = 4096;
  private static final int LOG_READERS = 4;

  /** The senders' addresses can be forged, so the total needs a limit too. */
  private static final int HOSTS_AT_FULL_RATE = 10;

  private static final int REQUESTS_PER_POLL = 256;

  private final FeedConfig config;
  private final MessageRing recent;
  private final FeedCounts counts;
  private final DatagramChannel channel;
  private final ClientDriver driver;
  private final List<LogReader> readers;
  private final RateLimit total = new RateLimit(System.nanoTime());
  private final Map<InetAddress, Requester> hosts = new HashMap<>();
  private final Queue<InetAddress> turns = new ArrayDeque<>();
  private final Packet packet;

  /** One byte more than a request, to recognize a longer datagram. */
  private final ByteBuffer request = ByteBuffer.allocate(Packet.HEADER_LENGTH + 1);

  /** Takes a bound channel that does not block. The caller closes the channel and the driver. */
  RequestServer(
      FeedConfig config,
      DatagramChannel channel,
      ClientDriver driver,
      MessageRing recent,
      FeedCounts counts) {
    this.config = config;
    this.channel = channel;
    this.driver = driver;
    this.recent = recent;
    this.counts = counts;
    packet = new Packet(config.packetLength());
    readers =
        Stream.generate(() -> new LogReader(config, driver, System.nanoTime()))
            .limit(LOG_READERS)
            .toList();
    total.perSecond(HOSTS_AT_FULL_RATE * config.ratePerHost());
  }

  int poll(long nowNs) throws IOException {
    int work = driver.poll() + receive(nowNs);
    for (int i = 0; i < readers.size(); i++) {
      work += readers.get(i).poll(nowNs);
    }
    if (!turns.isEmpty()) {
      turns.add(turns.remove()); // so that a free log reader does not always go to the same host
    }
    for (int left = turns.size(); left > 0 && total.allows(nowNs); left--) {
      InetAddress address = turns.remove();
      Requester host = Objects.requireNonNull(hosts.get(address));
      work += serve(host, nowNs);
      if (host.isIdle(nowNs)) {
        hosts.remove(address);
      } else {
        turns.add(address);
      }
    }
    return work;
  }

  private int receive(long nowNs) throws IOException {
    int received = 0;
    while (received < REQUESTS_PER_POLL
        && channel.receive(request.clear()) instanceof InetSocketAddress from) {
      received++;
      onRequest(from, nowNs);
    }
    return received;
  }

  private void onRequest(InetSocketAddress from, long nowNs) {
    FeedSession session = recent.session();
    long number = request.getLong(Packet.NUMBER_OFFSET);
    int count = Short.toUnsignedInt(request.getShort(Packet.COUNT_OFFSET));
    Requester host = hosts.get(from.getAddress());
    if (request.position() != Packet.HEADER_LENGTH
        || session == null
        || !session.begins(request)
        || number < 1
        || count == 0
        || from.getPort() == 0
        || (host == null && !config.allows(from.getAddress()))) {
      FeedCounts.increment(counts.ignored);
      return;
    }
    if (host == null && hosts.size() == MAX_HOSTS) {
      FeedCounts.increment(counts.dropped);
      return;
    }
    if (host == null) {
      host = new Requester(config.ratePerHost(), counts.dropped, nowNs);
      hosts.put(from.getAddress(), host);
      turns.add(from.getAddress());
    }
    host.add(new Requester.Request(from, session, number, count, nowNs));
  }

  private int serve(Requester host, long nowNs) {
    Requester.Request next = host.take(nowNs);
    if (next == null) {
      return 0;
    }
    if (recent.fill(packet, next.session(), next.number(), next.count())) {
      return answer(host, next, counts.fromMemory, nowNs);
    }
    for (LogReader reader : readers) {
      if (reader.fill(packet, next.session(), next.number(), next.count())) {
        return answer(host, next, counts.fromLog, nowNs);
      }
    }
    if (readers.stream().anyMatch(reader -> reader.hasExpired(next.session(), next.number()))) {
      FeedCounts.increment(counts.ignored);
      return 1;
    }
    // A later number may come from the other feed, which is ahead. It will be in memory soon.
    if (next.number() < recent.next()) {
      fetch(next, nowNs);
    }
    host.putBack(next);
    return 0;
  }

  /** A host keeps to one reader, so that it cannot displace the ranges of the others. */
  private void fetch(Requester.Request wanted, long nowNs) {
    InetAddress host = wanted.from().getAddress();
    if (readers.stream().noneMatch(reader -> reader.isFetching(wanted.number()))) {
      readers.stream()
          .filter(reader -> reader.isUsedBy(host))
          .findFirst()
          .or(() ->
              readers.stream()
                  .min(
                      Comparator.comparing((LogReader reader) -> reader.isFetching())
                          .thenComparingLong(reader -> reader.usedNs() - nowNs)))
          .filter(reader -> !reader.isFetching())
          .ifPresent(reader ->
              reader.start(host, wanted.session(), wanted.number(), recent.next(), nowNs));
    }
  }

  private int answer(Requester host, Requester.Request asked, AtomicLong count, long nowNs) {
    ByteBuffer datagram = packet.finish();
    // A long message counts as the packets that it would fill.
    for (int left = datagram.remaining(); left > 0; left -= config.packetLength()) {
      host.rate().onOperation(nowNs);
      total.onOperation(nowNs);
    }
    try {
      FeedCounts.increment(channel.send(datagram, asked.from()) > 0 ? count : counts.dropped);
    } catch (IOException e) {
      FeedCounts.increment(counts.dropped); // there is no route to this host
    }
    return 1;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(readers);
  }
}
