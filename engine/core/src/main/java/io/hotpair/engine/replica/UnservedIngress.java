package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.transport.IngressHandler;
import io.hotpair.transport.sbe.FollowDecoder;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Hears clients while this node has no role yet, though it serves nobody then: only to tell them
 * why. What else they say is dropped, and comes again. Those that look for another pair are told at
 * any time, and the log once for each name. Sequencing thread.
 */
final class UnservedIngress implements IngressHandler {
  /** A node that starts where others serve has its role by then. */
  private static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(1);

  /** More names than anybody sets by mistake. */
  private static final int MAX_TOLD = 16;

  private final IngressHandler served;
  private final String clusterName;
  private final UnservedClients clients;
  private final Consumer<Boolean> hearing;
  private final NanoClock clock;
  private final EventLog log;
  private final Set<String> told = new HashSet<>();
  private String why = "";
  private boolean isWaiting;
  private long applied = -1;
  private long movedNs;

  /**
   * {@code served} takes what clients say once the node serves; {@code hearing} has clients heard,
   * or heard no more.
   */
  UnservedIngress(
      IngressHandler served,
      String clusterName,
      UnservedClients clients,
      Consumer<Boolean> hearing,
      NanoClock clock,
      EventLog log) {
    this.log = log;
    this.served = served;
    this.clusterName = clusterName;
    this.clients = clients;
    this.hearing = hearing;
    this.clock = clock;
  }

  /**
   * Time passes. It is connected if it hears clients to serve them; who replays, and so applies
   * more, has no time for them. The reason why nobody serves is the watchdog's, empty if it has
   * said none.
   */
  void onDuty(NodeRole role, boolean isConnected, long appliedTo, String reason, long nowNs) {
    if (role != NodeRole.RECOVERING || appliedTo != applied) {
      applied = appliedTo;
      movedNs = nowNs;
    }
    why = reason;
    boolean isWaitingNow = nowNs - movedNs >= SETTLING_NS;
    if (isWaitingNow != isWaiting) {
      isWaiting = isWaitingNow;
      hearing.accept(isWaiting || isConnected);
    }
    clients.onDuty(nowNs);
  }

  /** Why a client that asks for a pair finds none; null if it is served, or soon will be. */
  private String why(String wantedName) {
    if (isOfOtherPair(wantedName)) {
      return "there is no pair '"
          + wantedName
          + "', but '"
          + clusterName
          + "' is here: if that is meant, set hotpair.cluster to it";
    }
    if (!isWaiting) {
      return null;
    }
    return why.isEmpty()
        ? "a node of '"
            + clusterName
            + "' runs, but has heard from no watchdog what its place is: see that the watchdog runs"
        : why;
  }

  @Override
  public boolean onSessionOpen(
      long sessionId, int responseStreamId, String responseChannel, String wantedName) {
    String reason = why(wantedName);
    if (reason != null) {
      tell(sessionId, responseStreamId, responseChannel, reason);
    }
    return isWaiting
        || !letsIn(wantedName)
        || served.onSessionOpen(sessionId, responseStreamId, responseChannel);
  }

  @Override
  public boolean onFollow(FollowDecoder follow) {
    follow.skipResponseChannel();
    follow.skipStreamName();
    String wantedName = follow.clusterName();
    String reason = why(wantedName);
    follow.sbeRewind();
    if (reason != null) {
      tell(follow.followerId(), follow.responseStreamId(), follow.responseChannel(), reason);
      follow.sbeRewind();
    }
    return isWaiting || !letsIn(wantedName) || served.onFollow(follow);
  }

  private boolean isOfOtherPair(String wantedName) {
    return !wantedName.isEmpty() && !wantedName.equals(clusterName);
  }

  private boolean letsIn(String wantedName) {
    if (!isOfOtherPair(wantedName)) {
      return true;
    }
    if (told.size() < MAX_TOLD && told.add(wantedName)) {
      log.event("otherClient", "looksFor", wantedName, "cluster", clusterName);
      log.notices().raise("client.of." + wantedName, notice(wantedName));
    }
    return false;
  }

  private String notice(String wantedName) {
    return "a client looks for cluster '"
        + wantedName
        + "' where '"
        + clusterName
        + "' is, and is not heard; if it is to be, set its hotpair.cluster to '"
        + clusterName
        + "'";
  }

  @Override
  public boolean onForbidden(FollowDecoder follow, String reason) {
    tell(follow.followerId(), follow.responseStreamId(), follow.responseChannel(), reason);
    return true;
  }

  private void tell(long id, int responseStreamId, String responseChannel, String reason) {
    clients.onAsking(id, responseStreamId, responseChannel, reason, clock.nanoTime());
  }

  @Override
  public boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    return isWaiting || served.onSessionOpen(sessionId, responseStreamId, responseChannel);
  }

  @Override
  public boolean onOffer(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return isWaiting || served.onOffer(sessionId, clientSequence, buffer, offset, length);
  }

  @Override
  public boolean onQuery(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      DirectBuffer buffer,
      int offset,
      int length) {
    return isWaiting || served.onQuery(sessionId, number, atLeast, isAgain, buffer, offset, length);
  }

  @Override
  public boolean onKeepAlive(long sessionId) {
    return isWaiting || served.onKeepAlive(sessionId);
  }

  @Override
  public boolean onAnswered(long sessionId, long clientSequence, int nodeId) {
    return isWaiting || served.onAnswered(sessionId, clientSequence, nodeId);
  }

  @Override
  public boolean onSessionClose(long sessionId) {
    return isWaiting || served.onSessionClose(sessionId);
  }
}
