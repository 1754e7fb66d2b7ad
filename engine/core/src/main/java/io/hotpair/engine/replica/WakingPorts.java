package io.hotpair.engine.replica;

import java.util.concurrent.TimeUnit;

/**
 * Ports of a node whose datagrams end a wait of its thread while they are urgent, and for a second
 * after that. To change it takes calls to the kernel, and when a primary has just lost its place
 * there is no time for them.
 */
final class WakingPorts {
  private static final long AFTERWARDS_NS = TimeUnit.SECONDS.toNanos(1);

  private final Driver driver;
  private final int[] ports;
  private boolean isWaking = true;
  private long urgentNs;

  /** Who waits. */
  interface Driver {
    /** Whether what comes to a port ends a wait; it does at the start. */
    void endWaitsOn(int port, boolean isWaking);
  }

  WakingPorts(Driver driver, int... ports) {
    this.driver = driver;
    this.ports = ports;
  }

  void onDuty(boolean isUrgent, long nowNs) {
    if (isUrgent) {
      urgentNs = nowNs;
    }
    boolean isToWake = nowNs - urgentNs < AFTERWARDS_NS;
    if (isToWake != isWaking) {
      isWaking = isToWake;
      for (int port : ports) {
        driver.endWaitsOn(port, isToWake);
      }
    }
  }
}
