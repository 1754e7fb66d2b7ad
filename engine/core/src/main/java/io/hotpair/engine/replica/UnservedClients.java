package io.hotpair.engine.replica;

import io.hotpair.engine.internal.session.AnswerChannel;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells clients why they find no pair here: nobody serves yet, or it is another one than they look
 * for. Else all that they see is silence, and they look for the trouble in the network. Only who
 * has asked for a while is told: where somebody serves, that one has answered by then. Sequencing
 * thread.
 */
final class UnservedClients implements AutoCloseable {
  /** More wait for one of these to give up. */
  private static final int MOST = 16;

  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long GONE_NS = TimeUnit.SECONDS.toNanos(3);

  private final AnswerChannel.Opener opener;
  private final Map<Long, Asking> asking = new LinkedHashMap<>();

  private static final class Asking {
    private final long sinceNs;
    private long heardNs;
    private long nextNs;
    private AnswerChannel channel;

    private Asking(long nowNs) {
      sinceNs = nowNs;
      nextNs = nowNs + PATIENCE_NS;
    }
  }

  UnservedClients(AnswerChannel.Opener opener) {
    this.opener = opener;
  }

  /** A client or a follower asks who is there. */
  void onAsking(long id, int responseStreamId, String responseChannel, String why, long nowNs) {
    Asking client = asking.get(id);
    if (client == null && asking.size() < MOST) {
      client = new Asking(nowNs);
      asking.put(id, client);
    }
    if (client == null) {
      return;
    }
    client.heardNs = nowNs;
    if (nowNs - client.nextNs < 0) {
      return;
    }
    if (client.channel == null) {
      client.channel = opener.open(responseStreamId, responseChannel);
    }
    UnsafeBuffer text = new UnsafeBuffer(why.getBytes(StandardCharsets.UTF_8));
    AnswerChannel.Result result =
        client.channel.send(AnswerChannel.Status.TAKES_NOTHING, id, 0, 0, text, 0, text.capacity());
    if (result == AnswerChannel.Result.SENT) {
      client.nextNs = nowNs + PATIENCE_NS;
    }
  }

  /** Forgets those that ask no more. */
  void onDuty(long nowNs) {
    if (asking.isEmpty()) {
      return;
    }
    for (Iterator<Asking> all = asking.values().iterator(); all.hasNext(); ) {
      Asking client = all.next();
      if (nowNs - client.heardNs >= GONE_NS) {
        close(client);
        all.remove();
      }
    }
  }

  private static void close(Asking client) {
    if (client.channel != null) {
      client.channel.close();
    }
  }

  @Override
  public void close() {
    asking.values().forEach(UnservedClients::close);
    asking.clear();
  }
}
