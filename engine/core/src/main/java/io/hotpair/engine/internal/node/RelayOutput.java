package io.hotpair.engine.internal.node;

import org.agrona.DirectBuffer;

/**
 * The messages of the client relay (L4). A hot standby sends client messages to the primary of its
 * view, and the primary tells the standbys which sessions need that. Sending never blocks. A method
 * that returns false has sent nothing. Used on the sequencing thread.
 */
public interface RelayOutput {
  default boolean relayOperation(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return false;
  }

  /** Relays a linearizable query. A standby answers the other queries itself. */
  default boolean relayQuery(
      long sessionId, long number, DirectBuffer buffer, int offset, int length) {
    return false;
  }

  /**
   * Relays a request to open a session. The channel includes the name of the client's key, which
   * the standby has checked.
   */
  default boolean relaySessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    return false;
  }

  default boolean relaySessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    return false;
  }

  default boolean relayKeepAlive(long sessionId) {
    return false;
  }

  default boolean relaySessionClose(long sessionId) {
    return false;
  }

  /** On the primary: tells all standbys to start or to stop relaying a session. May be lost. */
  default void requestRelay(long sessionId, boolean isWanted) {}
}
