package io.hotpair.kit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a condition on a state, and reports the last state on timeout. */
final class Conditions {
  private Conditions() {}

  static <T> T await(Supplier<T> state, Predicate<T> condition) {
    long startNs = System.nanoTime();
    T last = state.get();
    while (!condition.test(last)) {
      if (System.nanoTime() - startNs > TimeUnit.MINUTES.toNanos(2)) {
        throw new AssertionError("Timed out in the state " + last);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      last = state.get();
    }
    return last;
  }
}
