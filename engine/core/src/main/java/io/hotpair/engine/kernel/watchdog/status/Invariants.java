package io.hotpair.engine.kernel.watchdog.status;

/**
 * Assertions that are also enabled in production. Stopping the watchdog only suspends failover,
 * whereas continuing from an invalid state can cause split brain.
 */
public final class Invariants {
  private Invariants() {}

  public static void check(boolean holds, String invariant) {
    if (!holds) {
      throw new AssertionError("watchdog invariant violated: " + invariant);
    }
  }
}
