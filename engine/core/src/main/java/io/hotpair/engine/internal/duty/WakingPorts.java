package io.hotpair.engine.internal.duty;

import java.util.concurrent.TimeUnit;

/**
 * Controls whether datagrams on a group of ports wake the node's duty thread. Datagrams wake the
 * thread while the caller marks the ports as urgent, and for one second afterwards. Changing the
 * setting takes system calls. The extra second keeps those calls out of the busy moment just after
 * a primary has lost its role.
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
