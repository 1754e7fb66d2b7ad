package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.session.AnswerChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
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

  /** A node that starts where others serve has its role by then. */
  private static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(1);

  /** More names than anybody sets by mistake. */
  private static final int MOST_NAMES = 16;

  private final String clusterName;
  private final AdapterLog log;
  private final AnswerChannel.Opener opener;
  private final Map<Long, Asking> asking = new LinkedHashMap<>();
  private final Set<String> loggedNames = new HashSet<>();
  private String whyNobodyServes = "";
  private boolean isWaiting;
  private long applied = -1;
  private long movedNs;

  private static final class Asking {
    private long heardNs;
    private long nextNs;
    private AnswerChannel channel;

    private Asking(long nowNs) {
      nextNs = nowNs + PATIENCE_NS;
    }
  }

  UnservedClients(String clusterName, AnswerChannel.Opener opener, AdapterLog log) {
    this.clusterName = clusterName;
    this.opener = opener;
    this.log = log;
  }

  /** Whether the node has no role, and nothing to replay: it hears clients only to tell them. */
  boolean isWaiting() {
    return isWaiting;
  }

  /** A client or a follower looks for a pair by its name, or for any if that is empty. */
  boolean turnsAway(long id, int streamId, String channel, String wantedName, long nowNs) {
    boolean isOfOtherPair = !wantedName.isEmpty() && !wantedName.equals(clusterName);
    if (isOfOtherPair) {
      String why =
          "no cluster '"
              + wantedName
              + "' was found, but cluster '"
              + clusterName
              + "' is at this address. To use it, set hotpair.cluster to that name";
      onAsking(id, streamId, channel, why, nowNs);
      if (!isWaiting) {
        logOnce(wantedName);
      }
    } else if (isWaiting) {
      onAsking(id, streamId, channel, whyWaiting(), nowNs);
    }
    return isOfOtherPair || isWaiting;
  }

  private String whyWaiting() {
    return whyNobodyServes.isEmpty()
        ? "a node of '"
            + clusterName
            + "' is running, but no watchdog has given it a role. Check that the watchdog is"
            + " running"
        : whyNobodyServes;
  }

  private void logOnce(String wantedName) {
    if (loggedNames.size() < MOST_NAMES && loggedNames.add(wantedName)) {
      log.event("otherClient", "looksFor", wantedName, "cluster", clusterName);
      log.notices()
          .raise(
              NoticeCode.CLIENT_WRONG_CLUSTER,
              "client.of." + wantedName,
              "A client asked for cluster '"
                  + wantedName
                  + "', but this is '"
                  + clusterName
                  + "', so it gets no session. If it should use this cluster, set its"
                  + " hotpair.cluster to '"
                  + clusterName
                  + "'.");
    }
  }

  /** Tells a client or a follower, if it has asked for long enough. */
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

  /**
   * Time passes, and those that ask no more are forgotten. The reason why nobody serves is the
   * watchdog's, empty if it has said none.
   */
  void onDuty(NodeRole role, long appliedTo, String reason, long nowNs) {
    if (role != NodeRole.RECOVERING || appliedTo != applied) {
      applied = appliedTo;
      movedNs = nowNs;
    }
    whyNobodyServes = reason;
    isWaiting = nowNs - movedNs >= SETTLING_NS;
    if (asking.isEmpty()) {
      return;
    }
    for (Iterator<Asking> all = asking.values().iterator(); all.hasNext(); ) {
      Asking client = all.next();
      if (nowNs - client.heardNs >= GONE_NS) {
        CloseHelper.close(client.channel);
        all.remove();
      }
    }
  }

  @Override
  public void close() {
    asking.values().forEach(client -> CloseHelper.close(client.channel));
    asking.clear();
  }
}
