package io.hotpair.engine.kernel.model;

/**
 * The value of one {@link Capacity}. It reports when it takes effect, so that the simulator can
 * tell whether its runs test the code beyond it. Thread-safe.
 */
public final class Limit {
  private final long value;
  private final Runnable listener;

  Limit(long value, Runnable listener) {
    this.value = value;
    this.listener = listener;
  }

  public long value() {
    return value;
  }

  public int intValue() {
    return Math.toIntExact(value);
  }

  /** Returns whether an amount is at least this limit. */
  public boolean isReachedBy(long amount) {
    if (amount < value) {
      return false;
    }
    onReached();
    return true;
  }

  /** Returns whether an amount is greater than this limit. */
  public boolean isExceededBy(long amount) {
    return isReachedBy(amount - 1);
  }

  /** Returns the smaller of an amount and this limit. */
  public long cap(long amount) {
    return isReachedBy(amount) ? value : amount;
  }

  /** Reports that this limit has taken effect, for a caller that has compared it in another way. */
  public void onReached() {
    listener.run();
  }
}
