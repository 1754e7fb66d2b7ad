package io.hotpair.engine.kernel.node.ports;

import org.agrona.DirectBuffer;

/**
 * Sends the messages of the client relay (L4). A hot standby forwards client messages to the
 * primary of its view. The primary asks the standbys to start or stop forwarding a session. Sending
 * never blocks. A method that returns false has sent nothing. Used on the sequencing thread.
 */
public interface RelayOutput {
  default boolean relayOperation(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return false;
  }

  /**
   * Relays a linearizable query to the primary. Other queries are not relayed, because a standby
   * answers them itself.
   */
  default boolean relayQuery(
      long sessionId, long number, DirectBuffer buffer, int offset, int length) {
    return false;
  }

  /**
   * Relays a request to open a session.
   *
   * @param responseChannel the client's response channel. It includes the name of the client's key,
   *     which the standby has already checked.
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

  /**
   * Sends the primary's request that all standbys start or stop relaying a session. The request may
   * be lost.
   */
  default void requestRelay(long sessionId, boolean isWanted) {}
}
