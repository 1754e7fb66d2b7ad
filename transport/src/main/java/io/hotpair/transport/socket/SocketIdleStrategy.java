package io.hotpair.transport.socket;

import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategy for a thread that runs a media driver on a shared core. When there is no work,
 * the thread blocks in the kernel until a datagram arrives or another thread wakes it. Spinning
 * would take the core away from the thread that is about to send the next datagram.
 */
public record SocketIdleStrategy(ReadySockets sockets) implements IdleStrategy {
  @Override
  public void idle(int workCount) {
    if (workCount == 0) {
      idle();
    }
  }

  @Override
  public void idle() {
    sockets.await();
  }

  @Override
  public void reset() {
    // There is no state to reset.
  }
}
