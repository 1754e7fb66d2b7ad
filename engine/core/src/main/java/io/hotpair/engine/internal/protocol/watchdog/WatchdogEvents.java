package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.SuspicionEvents;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * What the watchdog notices and decides, for logs, counters and people. Called on the watchdog's
 * thread: must not block. Every method may be left as it is. Silences are as the wall has them;
 * times are of the clock that drives the watchdog.
 */
public interface WatchdogEvents extends SuspicionEvents {
  /** Does nothing. */
  WatchdogEvents NONE = new WatchdogEvents() {};

  /** A process was let in as a node, and may take part from now on. */
  default void letIn(int nodeId, long incarnation, String place, long atNs) {}

  /** A process may not take part as a node, for now; told each time that it asks. */
  default void turnedAway(int nodeId, String why, long atNs) {}

  /** A node that is not in the register's list speaks; told once for each. */
  default void unknownNode(int nodeId, long incarnation, long atNs) {}

  /** A node's process has ended, says the system that it ran on. */
  default void ended(int nodeId, long incarnation, long atNs) {}

  /** A new view is in the register, and is being told. */
  default void granted(View view, GrantReason why, int nodeId, long atNs) {}

  /** A node's heartbeat carries the current version for the first time. */
  default void adopted(int nodeId, long incarnation, long version, long atNs) {}

  /** No view can be decided before these nodes are heard. */
  default void waitingFor(List<Integer> nodeIds, String why, long atNs) {}

  /** The watchdog will decide nothing until an operator has acted. */
  default void refused(String why, long atNs) {}

  /** What was waited for, or refused, is over. */
  default void resumed(long atNs) {}

  /** An operator's force was carried out. */
  default void forced(View view, String whatMayBeLost, long atNs) {}

  /** Another watchdog has moved the register. */
  default void registerMoved(View view, long atNs) {}

  /** The pair's version of the wire is another one, or what it waits for. */
  default void wire(WireAwaited awaited, long atNs) {}

  /** This watchdog decides nothing while another one does. */
  default void standsBy(String why, long atNs) {}
}
