package io.hotpair.engine.kernel.watchdog.ports;

import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.kernel.watchdog.status.WireAwaited;
import io.hotpair.engine.kernel.watchdog.suspicion.SuspicionEvents;
import io.hotpair.engine.protocol.View;

/**
 * What the watchdog observes and decides, for logs, counters and notices. Methods are called on the
 * watchdog's thread and must not block. Times are from the clock that drives the watchdog.
 */
public interface WatchdogEvents extends SuspicionEvents {
  /** Ignores all events. */
  WatchdogEvents NONE = new WatchdogEvents() {};

  /** The state machine has made a transition. */
  default void stateChanged(WatchdogState from, WatchdogState to, long atNs) {}

  /** The watchdog is blocked, or its blocker has changed. */
  default void blocked(Blocker blocker, long atNs) {}

  /** A node is in a conflicting timeline. This does not block the watchdog's own timeline. */
  default void conflict(Blocker conflict, long atNs) {}

  /** No running node is in a conflicting timeline any more. */
  default void conflictResolved(long atNs) {}

  /** The blocker is resolved. */
  default void resumed(long atNs) {}

  /** The watchdog has become a standby. */
  default void becameStandby(Reason cause, long atNs) {}

  /** A process has registered. */
  default void registered(int nodeId, long incarnation, String place, long atNs) {}

  /** A process cannot register for now. Called for each of its requests. */
  default void registrationRefused(int nodeId, String why, long atNs) {}

  /** Called for the first message from each node that the register does not list. */
  default void unknownNode(int nodeId, long incarnation, long atNs) {}

  /** A node's liveness connection has closed. */
  default void ended(int nodeId, long incarnation, long atNs) {}

  /** A new view is in the register, and has been sent. */
  default void granted(View view, GrantReason why, int nodeId, long atNs) {}

  /** Called when a node's heartbeat first shows that the node has installed the current view. */
  default void adopted(int nodeId, long incarnation, long version, long atNs) {}

  /** A forced promotion is complete. */
  default void forced(View view, String whatMayBeLost, long atNs) {}

  /** Another watchdog has written to this register. */
  default void registerMoved(View view, long atNs) {}

  /**
   * Called when the cluster's wire protocol version has increased, or when a pending upgrade waits
   * for a different set of processes.
   */
  default void wire(WireAwaited awaited, long atNs) {}
}
