package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ring.RefusalCause;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerChannel.Result;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Notifies clients that their request for a session is refused. Each notification needs its own
 * channel, so only some notifications are in progress at a time. The other clients repeat their
 * requests. Runs on the apply thread.
 */
final class RefusedClients {

  /**
   * How long to try to deliver a refusal. After this time, the client has either gone or will ask
   * again. A node at its limit may need seconds to connect a channel, and each attempt starts over.
   */
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

  /**
   * The minimum age at which a refusal is evicted, divided by the size of the table. In a crowd,
   * refusals would otherwise evict each other before any channel has connected.
   */
  private static final long EVICTION_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final String LIMIT_REACHED =
      "the cluster has reached its session limit (hotpair.clients.max). Close unused clients";

  private final AnswerChannel.Opener opener;
  private final HostConditions host;
  private final NanoClock clock;
  private final Refusal[] refusals;
  private final Limit capacity;
  private int count;

  private record Refusal(long sessionId, long sinceNs, AnswerChannel channel, UnsafeBuffer why) {
    /** Tries to send the refusal. Returns true if no further attempt is needed. */
    boolean trySend() {
      Result result = channel.send(Status.SESSION_REFUSED, sessionId, 0, 0, why, 0, why.capacity());
      return result == Result.SENT || result == Result.CLOSED;
    }
  }

  RefusedClients(
      AnswerChannel.Opener opener, HostConditions host, NanoClock clock, Limit capacity) {
    this.capacity = capacity;
    refusals = new Refusal[capacity.intValue()];
    this.opener = opener;
    this.host = host;
    this.clock = clock;
  }

  /** The session limit is named before a lack of resources, because more would not lift it. */
  void refuse(long sessionId, RefusalCause cause, int responseStreamId, String responseChannel) {
    String shortage = host.clientRefusalReason();
    if (cause == RefusalCause.NO_RESOURCES && shortage == null) {
      return; // The shortage has just ended, and the client will ask again.
    }
    for (Refusal refusal : refusals) {
      if (refusal != null && refusal.sessionId() == sessionId) {
        return;
      }
    }
    int index = makeRoom();
    if (index < 0) {
      return;
    }
    AnswerChannel channel = opener.open(responseStreamId, responseChannel);
    String reason =
        cause == RefusalCause.SESSION_LIMIT
            ? LIMIT_REACHED
            : "the primary cannot accept another client: " + shortage;
    UnsafeBuffer why = new UnsafeBuffer(reason.getBytes(StandardCharsets.UTF_8));
    refusals[index] = new Refusal(sessionId, clock.nanoTime(), channel, why);
    count++;
  }

  /** Returns the index of a free entry, or -1 if all refusals are recent. */
  private int makeRoom() {
    int oldest = 0;
    for (int i = 0; i < refusals.length; i++) {
      if (refusals[i] == null) {
        return i;
      }
      oldest = refusals[i].sinceNs() - refusals[oldest].sinceNs() < 0 ? i : oldest;
    }
    capacity.onReached();
    if (clock.nanoTime() - refusals[oldest].sinceNs() < EVICTION_NS * refusals.length) {
      return -1;
    }
    done(oldest);
    return oldest;
  }

  /** Sends the refusals whose channels have connected, and discards expired ones. */
  void poll() {
    for (int i = 0; i < refusals.length && count > 0; i++) {
      Refusal refusal = refusals[i];
      if (refusal != null
          && (refusal.trySend() || clock.nanoTime() - refusal.sinceNs() > TIMEOUT_NS)) {
        done(i);
      }
    }
  }

  private void done(int index) {
    if (refusals[index] != null) {
      refusals[index].channel().close();
      refusals[index] = null;
      count--;
    }
  }

  void close() {
    for (int i = 0; i < refusals.length; i++) {
      done(i);
    }
  }
}
