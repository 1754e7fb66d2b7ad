package io.hotpair.transport.driver;

import org.agrona.concurrent.NanoClock;

/**
 * The clock of an invoked driver. Its three agents would each read the time in every turn, so the
 * invoking thread lends them its own reading. Guarded by the driver's invoker.
 */
final class TurnClock implements NanoClock {
  private long nowNs = System.nanoTime();
  private boolean isHeld;

  /** Reads the time, and holds it until {@link #release}. */
  long read() {
    nowNs = System.nanoTime();
    isHeld = true;
    return nowNs;
  }

  /** Holds the latest reading again. */
  void hold() {
    isHeld = true;
  }

  void release() {
    isHeld = false;
  }

  @Override
  public long nanoTime() {
    if (isHeld) {
      return nowNs;
    }
    long timeNs = System.nanoTime();
    nowNs = timeNs;
    return timeNs;
  }
}
