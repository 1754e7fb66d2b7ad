package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.session.AnswerChannel.Status;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends clients the reason why intake is paused. Without it, clients would see only silence and
 * suspect the network. A client without a session gets the reason each time it requests a session.
 * A client with a session gets the reason periodically.
 *
 * <p>The sequencing thread queues the notifications, and the apply thread sends them.
 */
final class Standstill {
  private static final int MOST_ASKING = 64;

  private final AnswerChannel.Opener opener;
  private final SharedRole sharedRole;
  private final ManyToOneConcurrentArrayQueue<Asking> asking =
      new ManyToOneConcurrentArrayQueue<>(MOST_ASKING);
  private final Map<Long, AnswerChannel> channels = new LinkedHashMap<>();
  private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
  private volatile boolean isAnybodyToBeTold;
  private volatile boolean isReminderDue;

  private record Asking(long sessionId, int responseStreamId, String responseChannel) {}

  Standstill(AnswerChannel.Opener opener, SharedRole sharedRole) {
    this.opener = opener;
    this.sharedRole = sharedRole;
  }

  /**
   * Queues a notification for a client that requests a session. If the queue is full, the client is
   * notified when it repeats the request.
   */
  void onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    asking.offer(new Asking(sessionId, responseStreamId, responseChannel));
    isAnybodyToBeTold = true;
  }

  /** Schedules a notification for all clients that have a session. */
  void remind() {
    isReminderDue = true;
    isAnybodyToBeTold = true;
  }

  /** Sends the pending notifications. Call this on the apply thread. */
  void poll(Iterable<SessionEgress> sessions) {
    if (!isAnybodyToBeTold) {
      return;
    }
    String why = sharedRole.whyIntakeIsStopped();
    if (why == null) {
      isAnybodyToBeTold = false;
      asking.clear();
      close();
      return;
    }
    text.wrap(why.getBytes(StandardCharsets.UTF_8));
    if (isReminderDue) {
      isReminderDue = false;
      sessions.forEach(session -> session.send(Status.TAKES_NOTHING, 0, 0, text, text.capacity()));
    }
    for (Asking client; (client = asking.poll()) != null; ) {
      tell(client);
    }
  }

  private void tell(Asking client) {
    AnswerChannel channel = channels.get(client.sessionId());
    if (channel == null) {
      if (channels.size() == MOST_ASKING) {
        closeOldest();
      }
      channel = opener.open(client.responseStreamId(), client.responseChannel());
      channels.put(client.sessionId(), channel);
    }
    channel.send(Status.TAKES_NOTHING, client.sessionId(), 0, 0, text, 0, text.capacity());
  }

  private void closeOldest() {
    Iterator<AnswerChannel> oldest = channels.values().iterator();
    oldest.next().close();
    oldest.remove();
  }

  /** Closes the channels to the clients that have no session. */
  void close() {
    channels.values().forEach(AnswerChannel::close);
    channels.clear();
  }
}
