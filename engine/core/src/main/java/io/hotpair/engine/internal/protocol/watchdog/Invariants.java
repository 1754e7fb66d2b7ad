package io.hotpair.engine.internal.protocol.watchdog;

/**
 * Checks that also run in production. A watchdog that stops only suspends failover, whereas one
 * that continues from a wrong state can cause split brain.
 */
final class Invariants {
  private Invariants() {}

  static void check(boolean holds, String invariant) {
    if (!holds) {
      throw new AssertionError("watchdog invariant violated: " + invariant);
    }
  }
}
