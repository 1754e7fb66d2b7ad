package io.hotpair.engine.kernel.model;

/**
 * The checks that stay on in production, because they guard committed data. A violation stops the
 * process, which is better than a wrong state or split brain. All other invariants are {@code
 * assert} statements, which run in tests and in the simulator. No input from a client may violate
 * either kind.
 */
public final class Invariants {
  private Invariants() {}

  public static void check(boolean holds, String invariant) {
    if (!holds) {
      throw new AssertionError("invariant violated: " + invariant);
    }
  }
}
