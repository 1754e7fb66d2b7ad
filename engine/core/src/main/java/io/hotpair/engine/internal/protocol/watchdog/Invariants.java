package io.hotpair.engine.internal.protocol.watchdog;

/**
 * Assertions that are also enabled in production. Stopping the watchdog only suspends failover,
 * whereas continuing from an invalid state can cause split brain.
 */
final class Invariants {
  private Invariants() {}

  static void check(boolean holds, String invariant) {
    if (!holds) {
      throw new AssertionError("watchdog invariant violated: " + invariant);
    }
  }
}
