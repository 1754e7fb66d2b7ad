package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.state.AnswerChannel;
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
 * Tells clients why they get no service: no node is serving yet, their session has ended, or this
 * is not the cluster that they want. Without this, clients would see only silence and suspect the
 * network. A client is notified only after it has kept asking for a while, by which time a serving
 * node would have responded. Used on the sequencing thread.
 */
final class UnservedClients implements AutoCloseable {
  /**
   * The maximum number of rejected clients that receive their reason at the same time. Each of them
   * needs a stream that a served client could use.
   */
  private static final int MAX_REJECTED = 16;

  /** An outage concerns every session and subscriber, whose streams are reserved anyway. */
  private static final int MAX_WAITING = 2 * 1024;

  private static final String MEMBER_SILENT =
      NoticeCode.NO_PRIMARY.message(
          "A node has fallen silent, and no watchdog has removed it from the view. Clients wait."
              + " Run 'hotpair status' on the cluster's hosts, and start the watchdog or that node.");

  private static final long NOTIFY_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long GONE_NS = TimeUnit.SECONDS.toNanos(3);
  private static final long SWEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * How long a node must be without a role and without progress before it tells clients that it is
   * waiting. A node that starts in a running cluster gets its role sooner.
   */
  private static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The maximum number of distinct wrong cluster names from clients that are logged. Ordinary
   * misconfiguration produces fewer.
   */
  private static final int MAX_NAMES = 16;

  private final String clusterName;
  private final AdapterLog log;
  private final AnswerChannel.Opener opener;
  private final Map<Long, Requester> requesters = new LinkedHashMap<>();
  private final Set<String> loggedNames = new HashSet<>();
  private String outageReason = "";
  private boolean isWaiting;
  private long applied = -1;
  private long movedNs;
  private long sweptNs;

  private static final class Requester {
    private long heardNs;
    private long nextNs;
    private AnswerChannel channel;

    private Requester(long nowNs) {
      nextNs = nowNs + NOTIFY_DELAY_NS;
    }
  }

  UnservedClients(String clusterName, AnswerChannel.Opener opener, AdapterLog log) {
    this.clusterName = clusterName;
    this.opener = opener;
    this.log = log;
  }

  /**
   * Returns whether the node has no role and nothing to replay. In that state, the node reads
   * client messages only to tell the clients why it is not serving.
   */
  boolean isWaiting() {
    return isWaiting;
  }

  /**
   * Returns true if this node cannot serve a client or subscriber. In that case, the requester is
   * also sent the reason once it has kept asking for a while.
   *
   * @param wantedName the name of the cluster that the requester wants, or empty for any cluster.
   */
  boolean rejects(long id, int streamId, String channel, String wantedName, long nowNs) {
    boolean wantsOtherCluster = !wantedName.isEmpty() && !wantedName.equals(clusterName);
    if (wantsOtherCluster) {
      String why =
          "no cluster '"
              + wantedName
              + "' was found, but cluster '"
              + clusterName
              + "' is at this address. To use it, set hotpair.cluster to that name";
      onRequest(id, streamId, channel, why, nowNs);
      if (!isWaiting) {
        logOnce(wantedName);
      }
    } else if (isWaiting) {
      onOutage(id, streamId, channel, whyWaiting(), nowNs);
    }
    return wantsOtherCluster || isWaiting;
  }

  private String whyWaiting() {
    return outageReason.isEmpty()
        ? "a node of '"
            + clusterName
            + "' is running, but no watchdog has given it a role. Check that the watchdog is"
            + " running"
        : outageReason;
  }

  private void logOnce(String wantedName) {
    if (loggedNames.size() < MAX_NAMES && loggedNames.add(wantedName)) {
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

  /**
   * Handles a request from a client or subscriber that cannot be served. Sends {@code why} to the
   * requester once it has kept asking for a second.
   */
  void onRequest(long id, int responseStreamId, String responseChannel, String why, long nowNs) {
    if (admit(id, MAX_REJECTED, nowNs)) {
      respond(
          id, responseStreamId, responseChannel, AnswerChannel.Status.TAKES_NOTHING, why, nowNs);
    }
  }

  /** Handles a request that waits because a member is silent, so that nothing is committed. */
  void onSilentMember(long id, int responseStreamId, String responseChannel, long nowNs) {
    onOutage(id, responseStreamId, responseChannel, MEMBER_SILENT, nowNs);
  }

  private void onOutage(long id, int streamId, String channel, String why, long nowNs) {
    if (admit(id, MAX_WAITING, nowNs)) {
      respond(id, streamId, channel, AnswerChannel.Status.TAKES_NOTHING, why, nowNs);
    }
  }

  /** Handles a client that still uses a session which has ended. */
  void onEndedSession(long id, int responseStreamId, String responseChannel, long nowNs) {
    if (admit(id, MAX_REJECTED, nowNs)) {
      respond(
          id, responseStreamId, responseChannel, AnswerChannel.Status.SESSION_CLOSED, "", nowNs);
    }
  }

  private boolean admit(long id, int limit, long nowNs) {
    if (requesters.size() < limit && !requesters.containsKey(id)) {
      requesters.put(id, new Requester(nowNs));
    }
    return requesters.containsKey(id);
  }

  private void respond(
      long id,
      int responseStreamId,
      String responseChannel,
      AnswerChannel.Status status,
      String why,
      long nowNs) {
    Requester client = requesters.get(id);
    client.heardNs = nowNs;
    if (nowNs - client.nextNs < 0) {
      return;
    }
    if (client.channel == null) {
      client.channel = opener.open(responseStreamId, responseChannel);
    }
    UnsafeBuffer text = new UnsafeBuffer(why.getBytes(StandardCharsets.UTF_8));
    AnswerChannel.Result result = client.channel.send(status, id, 0, 0, text, 0, text.capacity());
    if (result == AnswerChannel.Result.SENT) {
      client.nextNs = nowNs + NOTIFY_DELAY_NS;
    }
  }

  /**
   * Updates the result of {@link #isWaiting}, and forgets clients that have stopped asking.
   *
   * @param reason the watchdog's reason why no node is serving, or empty if the watchdog gave none.
   */
  void onDuty(NodeRole role, long appliedTo, String reason, long nowNs) {
    if (role != NodeRole.RECOVERING || appliedTo != applied) {
      applied = appliedTo;
      movedNs = nowNs;
    }
    outageReason = reason;
    isWaiting = nowNs - movedNs >= SETTLING_NS;
    if (requesters.isEmpty()) {
      sweptNs = nowNs;
    }
    if (nowNs - sweptNs < SWEEP_NS) {
      return;
    }
    sweptNs = nowNs;
    for (Iterator<Requester> all = requesters.values().iterator(); all.hasNext(); ) {
      Requester client = all.next();
      if (nowNs - client.heardNs >= GONE_NS) {
        CloseHelper.close(client.channel);
        all.remove();
      }
    }
  }

  @Override
  public void close() {
    requesters.values().forEach(client -> CloseHelper.close(client.channel));
    requesters.clear();
  }
}
