package io.hotpair.engine.internal.counters;

/**
 * The type ids of Hotpair's counters. Aeron reserves the ids up to 999, and leaves the rest to
 * applications.
 */
public final class CounterTypes {
  /** The first type id of the watchdog's own counters. */
  public static final int WATCHDOG = 2_000;

  /** The first type id of the watchdog's per-node counters. */
  public static final int WATCHDOG_NODE = 2_100;

  /** The first type id of a node's own counters. */
  public static final int NODE = 2_200;

  /** The first type id of a node's per-link counters. */
  public static final int LINK = 2_300;

  /** The first type id of a node's counters for another node. */
  public static final int PEER = 2_400;

  /** The first type id of a process's counters for its media driver. */
  public static final int NETWORK = 2_500;

  private CounterTypes() {}
}
