package io.hotpair.engine.internal.lifeline;

import java.nio.channels.SocketChannel;

/** Hears of nodes' lifelines. Called by the thread that polls; must not block. */
@FunctionalInterface
public interface LifelineHandler {
  /** A node holds its lifeline, or its system has closed it: its process has ended. */
  void onLifeline(int nodeId, long incarnation, boolean isHeld);

  /**
   * Somebody has connected. Who waits for datagrams may wait for this, too: the end of a process
   * shows there first. The channel is closed when he is gone.
   */
  default void onConnection(SocketChannel channel) {}
}
