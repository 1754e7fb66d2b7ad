package io.hotpair.kit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a state, and shows the last one if it does not come. */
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
