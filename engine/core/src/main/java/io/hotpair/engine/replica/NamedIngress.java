package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.transport.IngressHandler;
import io.hotpair.transport.sbe.FollowDecoder;
import java.util.HashSet;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * Opens no session for clients that look for a cluster of another name, and says so once for each
 * name. Sequencing thread.
 */
final class NamedIngress implements IngressHandler {
  /** More than anybody sets by mistake. */
  private static final int MAX_TOLD = 16;

  private final IngressHandler handler;
  private final String clusterName;
  private final EventLog log;
  private final Set<String> told = new HashSet<>();

  NamedIngress(IngressHandler handler, String clusterName, EventLog log) {
    this.handler = handler;
    this.clusterName = clusterName;
    this.log = log;
  }

  @Override
  public boolean onSessionOpen(
      long sessionId, int responseStreamId, String responseChannel, String wantedName) {
    return !isOwn(wantedName) || onSessionOpen(sessionId, responseStreamId, responseChannel);
  }

  @Override
  public boolean onFollow(FollowDecoder follow) {
    follow.skipResponseChannel();
    follow.skipStreamName();
    return !isOwn(follow.clusterName()) || handler.onFollow(follow.sbeRewind());
  }

  private boolean isOwn(String wantedName) {
    if (wantedName.isEmpty() || wantedName.equals(clusterName)) {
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
  public boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    return handler.onSessionOpen(sessionId, responseStreamId, responseChannel);
  }

  @Override
  public boolean onOffer(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return handler.onOffer(sessionId, clientSequence, buffer, offset, length);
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
    return handler.onQuery(sessionId, number, atLeast, isAgain, buffer, offset, length);
  }

  @Override
  public boolean onKeepAlive(long sessionId) {
    return handler.onKeepAlive(sessionId);
  }

  @Override
  public boolean onAnswered(long sessionId, long clientSequence, int nodeId) {
    return handler.onAnswered(sessionId, clientSequence, nodeId);
  }

  @Override
  public boolean onSessionClose(long sessionId) {
    return handler.onSessionClose(sessionId);
  }
}
