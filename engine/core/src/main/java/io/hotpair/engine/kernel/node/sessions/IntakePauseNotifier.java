package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends clients the reason why intake is paused. Otherwise, clients would see only silence and
 * suspect the network. A client without a session gets the reason each time it requests a session.
 * A client with a session gets the reason periodically.
 *
 * <p>The sequencing thread queues the notifications, and the apply thread sends them.
 */
final class IntakePauseNotifier {
  private static final int MAX_REQUESTERS = 64;

  private final AnswerChannel.Opener opener;
  private final SharedRole sharedRole;
  private final ManyToOneConcurrentArrayQueue<Requester> requesters =
      new ManyToOneConcurrentArrayQueue<>(MAX_REQUESTERS);
  private final Map<Long, AnswerChannel> channels = new LinkedHashMap<>();
  private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
  private volatile boolean isNotificationDue;
  private volatile boolean isReminderDue;

  private record Requester(long sessionId, int responseStreamId, String responseChannel) {}

  IntakePauseNotifier(AnswerChannel.Opener opener, SharedRole sharedRole) {
    this.opener = opener;
    this.sharedRole = sharedRole;
  }

  /**
   * Queues a notification for a client that requests a session. If the queue is full, the client is
   * notified when it repeats the request.
   */
  void onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    requesters.offer(new Requester(sessionId, responseStreamId, responseChannel));
    isNotificationDue = true;
  }

  /** Schedules a notification for all clients that have a session. */
  void remind() {
    isReminderDue = true;
    isNotificationDue = true;
  }

  /** Sends the pending notifications. Call this on the apply thread. */
  void poll(Iterable<SessionEgress> sessions) {
    if (!isNotificationDue) {
      return;
    }
    String why = sharedRole.whyIntakeIsStopped();
    if (why == null) {
      isNotificationDue = false;
      requesters.clear();
      close();
      return;
    }
    text.wrap(why.getBytes(StandardCharsets.UTF_8));
    if (isReminderDue) {
      isReminderDue = false;
      sessions.forEach(session -> session.send(Status.TAKES_NOTHING, 0, 0, text, text.capacity()));
    }
    for (Requester client; (client = requesters.poll()) != null; ) {
      sendReason(client);
    }
  }

  private void sendReason(Requester client) {
    AnswerChannel channel = channels.get(client.sessionId());
    if (channel == null) {
      if (channels.size() == MAX_REQUESTERS) {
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
