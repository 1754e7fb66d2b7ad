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
 * Tells clients why nothing is taken from them, as long as that is so: those that ask for a session
 * each time they ask, those that have one now and then. Else all that they see is silence, and they
 * look for the trouble in the network. The sequencing thread says whom to tell, the apply thread
 * tells.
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
   * A client asks for a session; if there is no room it is forgotten, and the client repeats it.
   */
  void onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    asking.offer(new Asking(sessionId, responseStreamId, responseChannel));
    isAnybodyToBeTold = true;
  }

  /** Those that have a session are to be told again. */
  void remind() {
    isReminderDue = true;
    isAnybodyToBeTold = true;
  }

  /** Tells whoever is to be told. Apply thread. */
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

  /** Closes the ways to those that have no session. */
  void close() {
    channels.values().forEach(AnswerChannel::close);
    channels.clear();
  }
}
