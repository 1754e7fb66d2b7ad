package io.hotpair.gateway.mold;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.gateway.access.FeedSession;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Sends a stream's new outputs, and heartbeats. It allocates nothing. Not thread-safe. */
final class Publisher implements AutoCloseable {
  /** Receivers notice the loss of a burst's last packet only by a heartbeat. */
  private static final long FIRST_HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long NOTICE_NS = TimeUnit.SECONDS.toNanos(10);

  /** One poll must not overwrite the messages that it has not sent. */
  private static final int MAX_UNSENT_BYTES = 64 << 10;

  private static final String NO_LOSS_EPOCH =
      "The nodes do not name their history yet. Wait until they have applied their journals.";

  private final FeedConfig config;
  private final MessageRing recent;
  private final FeedCounts counts;
  private final Consumer<String> log;
  private final FeedSocket socket;
  private final Source source;
  private final Packet packet;

  /** The number of the first message that has not been sent. */
  private long unsent;

  private @Nullable FeedSession reported;
  private int unsentBytes;
  private long nowNs = System.nanoTime();
  private long sentNs = nowNs;
  private long noticedNs = nowNs - NOTICE_NS;
  private long heartbeatNs;

  Publisher(
      FeedConfig config,
      ClientDriver driver,
      MessageRing recent,
      FeedCounts counts,
      Consumer<String> log) {
    this.config = config;
    this.recent = recent;
    this.counts = counts;
    this.log = log;
    packet = new Packet(config.packetLength());
    source = new Source(config, driver, this::onOutput, nowNs);
    socket = new FeedSocket(config);
  }

  int poll(long timeNs) {
    nowNs = timeNs;
    source.subscribe(nowNs);
    int work = source.poll(nowNs);
    flush();
    if (nowNs - sentNs >= heartbeatNs) {
      sendHeartbeat();
    }
    return work;
  }

  private void onOutput(Output output) {
    StreamFollower follower = Objects.requireNonNull(source.connected());
    if (follower.lossEpoch() == 0) {
      return; // no session is known to have it, so receivers must request it later
    }
    continueAt(output.number(), follower);
    if (recent.add(output) != output.length()) {
      onEmptied(output);
    }
    FeedCounts.increment(counts.messages);
    unsentBytes += output.length();
    if (unsentBytes >= MAX_UNSENT_BYTES) {
      flush();
    }
  }

  /** Restarts the memory unless the next message continues it, in the same session. */
  private void continueAt(long number, StreamFollower follower) {
    FeedSession session = recent.session();
    boolean isSame = session != null && session.is(follower.clusterId(), follower.lossEpoch());
    if (!isSame || number != recent.next()) {
      flush();
      FeedSession next =
          new FeedSession(follower.clusterId(), config.stream(), follower.lossEpoch());
      report(next, number);
      recent.restart(next, number);
      unsent = number;
    }
  }

  private void report(FeedSession next, long number) {
    if (reported == null) {
      log.accept("session " + next + " continues with message " + number);
    } else if (!reported.is(next)) {
      log.accept(
          ("FEED_SESSION_CHANGED: Session " + next + " replaces " + reported)
              + (" from message " + number + " on. Receivers must join again."));
    } else if (number > unsent) {
      counts.skipped.addAndGet(number - unsent);
      log.accept(
          ("FEED_SKIPPED: Messages " + unsent + " to " + (number - 1) + " were not sent.")
              + " If the nodes have deleted them, receivers must join again.");
    }
    reported = next;
  }

  private void onEmptied(Output output) {
    FeedCounts.increment(counts.emptied);
    if (nowNs - noticedNs >= NOTICE_NS) {
      noticedNs = nowNs;
      log.accept(
          ("FEED_OUTPUT_TOO_LONG: Output "
                  + output.number()
                  + " has "
                  + output.length()
                  + " bytes, and is sent as an empty")
              + (" message. Publish at most " + Packet.MAX_MESSAGE_LENGTH + " bytes at a time."));
    }
  }

  private void flush() {
    FeedSession session = recent.session();
    while (session != null && recent.fill(packet, session, unsent, Short.MAX_VALUE)) {
      unsent += packet.count();
      send(FIRST_HEARTBEAT_NS);
    }
    unsentBytes = 0;
  }

  /** A feed that lacks its cluster falls silent, so that receivers turn to the other feed. */
  private void sendHeartbeat() {
    StreamFollower follower = source.connected();
    if (follower == null || follower.lossEpoch() == 0 || source.problem() != null) {
      return;
    }
    FeedSession session = recent.session();
    if (session != null && session.isOutdatedBy(follower.clusterId(), follower.lossEpoch())) {
      // The last outputs may be lost, so only a new subscription knows where the session goes on.
      recent.clear();
      source.close();
      return;
    }
    if (session == null || recent.next() != follower.number() + 1) {
      continueAt(follower.number() + 1, follower);
    }
    packet.begin(Objects.requireNonNull(recent.session()), unsent);
    send(Math.min(HEARTBEAT_NS, Math.max(FIRST_HEARTBEAT_NS, 2 * heartbeatNs)));
  }

  private void send(long nextHeartbeatNs) {
    socket.send(packet.finish(), nowNs);
    if (socket.problem() == null) {
      FeedCounts.increment(counts.packets);
    }
    sentNs = nowNs;
    heartbeatNs = nextHeartbeatNs;
  }

  /** Returns why the feed is not being published, or null. */
  @Nullable String problem() {
    StreamFollower follower = source.connected();
    if (source.problem() != null) {
      return source.problem();
    }
    if (follower == null || recent.session() == null) {
      return follower != null && follower.lossEpoch() == 0
          ? NO_LOSS_EPOCH
          : "The subscription is starting.";
    }
    return socket.problem();
  }

  /** Sends no end of session, because another publisher or a restart continues the session. */
  @Override
  public void close() {
    CloseHelper.closeAll(source, socket);
  }
}
