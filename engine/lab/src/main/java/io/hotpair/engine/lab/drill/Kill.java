package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.PairObserver;

/**
 * A kill of one process.
 *
 * @param role the role at the time of the kill, such as primary, hot, observer or watchdog
 * @param incarnation the node's incarnation, or 0 for a watchdog
 * @param atNs the time of the kill, or the time of its detection if {@code isExternal} is true
 * @param isExternal whether the process was killed from outside the drill
 */
public record Kill(String process, String role, long incarnation, long atNs, boolean isExternal) {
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
