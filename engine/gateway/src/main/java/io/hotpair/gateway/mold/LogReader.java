package io.hotpair.gateway.mold;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.gateway.access.FeedSession;
import java.net.InetAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a range of old outputs from the nodes' logs, for one host at a time, and keeps that range
 * for all. Not thread-safe.
 */
final class LogReader implements AutoCloseable {
  private static final int RANGE_BYTES = 256 << 10;
  private static final int RANGE_MESSAGES = 4096;
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

  /** The nodes send nothing to a subscriber that waits there. */
  private static final long NOWHERE = Long.MAX_VALUE / 2;

  /** A range that is being fetched. It ends before {@code end}, or when it has enough bytes. */
  private record Fetch(FeedSession session, long first, long end) {}

  private final MessageRing range = new MessageRing(2 * RANGE_BYTES);
  private final Source source;
  private @Nullable Fetch fetch;
  private @Nullable InetAddress host;
  private long usedNs;
  private int bytes;

  /** The last fetch whose beginning had expired. It ends before the first output that exists. */
  private @Nullable Fetch expired;

  LogReader(FeedConfig config, ClientDriver driver, long nowNs) {
    source = new Source(config, driver, this::onOutput, nowNs);
    usedNs = nowNs;
  }

  /**
   * Starts to fetch the messages from {@code first} on. Does nothing until a node has responded.
   */
  void start(InetAddress requester, FeedSession session, long first, long end, long nowNs) {
    host = requester;
    source.subscribe(nowNs);
    StreamFollower follower = source.connected();
    if (follower != null) {
      usedNs = nowNs;
      bytes = 0;
      fetch = new Fetch(session, first, Math.min(end, first + RANGE_MESSAGES));
      range.restart(session, first);
      follower.goOnBehind(first - 1, 0);
    }
  }

  private void onOutput(Output output) {
    StreamFollower follower = Objects.requireNonNull(source.connected());
    Fetch running = fetch;
    if (running == null) {
      return;
    }
    // The wanted outputs may have expired, or the node may have another history.
    boolean isOfSession = running.session.is(follower.clusterId(), follower.lossEpoch());
    boolean isWanted = isOfSession && output.number() == range.next();
    if (isOfSession && output.number() > range.next()) {
      expired = new Fetch(running.session, running.first, output.number());
    }
    bytes += isWanted ? range.add(output) : 0;
    if (!isWanted || range.next() == running.end || bytes >= RANGE_BYTES) {
      fetch = null;
    }
  }

  int poll(long nowNs) {
    int work = source.poll(nowNs);
    if (fetch != null && nowNs - usedNs > TIMEOUT_NS) {
      fetch = null;
    }
    StreamFollower follower = source.connected();
    if (fetch == null && follower != null && follower.number() != NOWHERE) {
      follower.goOnBehind(NOWHERE, 0);
    }
    return work;
  }

  boolean fill(Packet packet, FeedSession session, long number, int count) {
    return range.fill(packet, session, number, count);
  }

  boolean hasExpired(FeedSession session, long number) {
    return expired != null && expired.session.is(session) && number < expired.end;
  }

  boolean isFetching() {
    return fetch != null;
  }

  boolean isFetching(long number) {
    return fetch != null && number >= fetch.first && number < fetch.end;
  }

  boolean isUsedBy(InetAddress requester) {
    return requester.equals(host);
  }

  long usedNs() {
    return usedNs;
  }

  @Override
  public void close() {
    source.close();
  }
}
