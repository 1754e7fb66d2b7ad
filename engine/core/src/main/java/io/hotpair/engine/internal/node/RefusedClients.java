package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.session.AnswerChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells clients that they get no session. Each needs a channel for that, so there are a few at a
 * time: the next one takes the place of the oldest, who asks again if it was not told yet. Apply
 * thread.
 */
final class RefusedClients {
  private static final int MOST = 4;

  /** After that a client is gone, or asks again. */
  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

  private static final String ALL_TAKEN = "the nodes have as many sessions as they can: close some";

  private final AnswerChannel.Opener opener;
  private final SharedRole sharedRole;
  private final NanoClock clock;
  private final long[] sessionIds = new long[MOST];
  private final AnswerChannel[] channels = new AnswerChannel[MOST];
  private final UnsafeBuffer[] reasons = new UnsafeBuffer[MOST];
  private final long[] untilNs = new long[MOST];
  private int next;
  private int count;

  RefusedClients(AnswerChannel.Opener opener, SharedRole sharedRole, NanoClock clock) {
    this.opener = opener;
    this.sharedRole = sharedRole;
    this.clock = clock;
  }

  void refuse(long sessionId, int responseStreamId, String responseChannel) {
    for (int i = 0; i < MOST; i++) {
      if (channels[i] != null && sessionIds[i] == sessionId) {
        return;
      }
    }
    done(next);
    sessionIds[next] = sessionId;
    untilNs[next] = clock.nanoTime() + PATIENCE_NS;
    channels[next] = opener.open(responseStreamId, responseChannel);
    String lack = sharedRole.lackForClients();
    String reason =
        lack == null ? ALL_TAKEN : "the primary has no room for another client: " + lack;
    reasons[next] = new UnsafeBuffer(reason.getBytes(StandardCharsets.UTF_8));
    count++;
    next = (next + 1) % MOST;
  }

  /** Tells those whose channels are connected by now. */
  void poll() {
    for (int i = 0; i < MOST && count > 0; i++) {
      if (channels[i] != null) {
        UnsafeBuffer reason = reasons[i];
        AnswerChannel.Result result =
            channels[i].send(
                AnswerChannel.Status.SESSION_REFUSED,
                sessionIds[i],
                0,
                0,
                reason,
                0,
                reason.capacity());
        if (result == AnswerChannel.Result.SENT
            || result == AnswerChannel.Result.CLOSED
            || clock.nanoTime() - untilNs[i] > 0) {
          done(i);
        }
      }
    }
  }

  private void done(int index) {
    if (channels[index] != null) {
      channels[index].close();
      channels[index] = null;
      count--;
    }
  }

  void close() {
    for (int i = 0; i < MOST; i++) {
      done(i);
    }
  }
}
