package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells clients why they wait: intake is paused, or the primary is working off a backlog.
 * Otherwise, clients would see only silence and suspect the network. A client without a session is
 * told each time it requests a session. A client with a session is told periodically.
 *
 * <p>The sequencing thread queues the notifications, and the apply thread sends them.
 */
final class ClientNotifier {
  private static final String BACKLOG =
      "The primary is working off a backlog. Requests wait their turn.";

  private final AnswerChannel.Opener opener;
  private final HostConditions host;
  private final ManyToOneConcurrentArrayQueue<Requester> requesters;
  private final Limit maxRequesters;
  private final Map<Long, AnswerChannel> channels = new LinkedHashMap<>();
  private volatile boolean isNotificationDue;
  private volatile boolean isReminderDue;
  private volatile boolean isBacklogged;

  private record Requester(long sessionId, int responseStreamId, String responseChannel) {}

  ClientNotifier(AnswerChannel.Opener opener, HostConditions host, Limit maxRequesters) {
    this.maxRequesters = maxRequesters;
    requesters = new ManyToOneConcurrentArrayQueue<>(Math.max(2, maxRequesters.intValue()));
    this.opener = opener;
    this.host = host;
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

  /** Call this periodically. During a backlog, each call schedules a notification. */
  void onBacklog(boolean value) {
    isBacklogged = value;
    if (value) {
      remind();
    }
  }

  /** Sends the pending notifications. Call this on the apply thread. */
  void poll(Iterable<SessionEgress> sessions) {
    if (!isNotificationDue) {
      return;
    }
    String why = host.whyIntakeIsStopped();
    if (why == null && !isBacklogged) {
      isNotificationDue = false;
      requesters.clear();
      close();
      return;
    }
    if (isReminderDue) {
      isReminderDue = false;
      for (SessionEgress session : sessions) {
        if (why == null) {
          session.sendBacklogReport();
        } else {
          session.sendPauseReason(textOf(why));
        }
      }
    }
    for (Requester client; (client = requesters.poll()) != null; ) {
      if (why == null) {
        sendReason(client, Status.BACKLOG_BEFORE_OPENING, textOf(BACKLOG));
      } else {
        sendReason(client, Status.TAKES_NOTHING, textOf(why));
      }
    }
  }

  private static UnsafeBuffer textOf(String why) {
    return new UnsafeBuffer(why.getBytes(StandardCharsets.UTF_8));
  }

  private void sendReason(Requester client, Status status, UnsafeBuffer why) {
    AnswerChannel channel = channels.get(client.sessionId());
    if (channel == null) {
      if (maxRequesters.isReachedBy(channels.size())) {
        closeOldest();
      }
      channel = opener.open(client.responseStreamId(), client.responseChannel());
      channels.put(client.sessionId(), channel);
    }
    channel.send(status, client.sessionId(), 0, 0, why, 0, why.capacity());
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
