package io.hotpair.engine.drill;

import io.hotpair.engine.harness.PairObserver;

/**
 * A process that was killed, with the role that it had, such as primary, hot, observer or watchdog,
 * and a node's incarnation. If somebody else killed it, by hand, the time is that of noticing.
 */
public record Kill(String process, String role, long incarnation, long atNs, boolean isByHand) {
  int nodeId() {
    return PairObserver.nodeOf(process);
  }

  boolean isObserver() {
    return role.equals("observer");
  }

  boolean isWatchdog() {
    return nodeId() < 0;
  }
}
