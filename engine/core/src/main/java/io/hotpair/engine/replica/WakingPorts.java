package io.hotpair.engine.replica;

import java.util.concurrent.TimeUnit;

/**
 * Controls whether datagrams on some of a node's ports wake its duty thread. They wake the thread
 * while they are urgent, and for one second afterwards. The delay exists because a change needs
 * system calls, and there is no time for those just after a primary has lost its role.
 */
final class WakingPorts {
  private static final long AFTERWARDS_NS = TimeUnit.SECONDS.toNanos(1);

  private final Driver driver;
  private final int[] ports;
  private boolean isWaking = true;
  private long urgentNs;

  /** The media driver in which the duty thread waits. */
  interface Driver {
    /** Sets whether a datagram on the port wakes the thread. Initially it does. */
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
