package io.hotpair.engine.internal.liveness;

import java.nio.channels.SocketChannel;

/**
 * Receives the watchdog's liveness connection events. Methods are called on the polling thread and
 * must not block.
 */
@FunctionalInterface
public interface LivenessHandler {
  /**
   * Called when a node opens its liveness connection, or when its operating system closes the
   * connection because the process has exited.
   */
  void onLifeline(int nodeId, long incarnation, boolean isHeld);

  /**
   * Called for each accepted connection. An idle thread can wait on this channel in addition to its
   * UDP sockets, so that it wakes at once when the node's process exits. The channel is closed when
   * the connection ends.
   */
  default void onConnection(SocketChannel channel) {}
}
