package io.hotpair.engine.venue;

import io.hotpair.engine.service.Operation;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Variants of {@link Venue}, each with one typical determinism bug. */
public final class FaultyVenues {
  private FaultyVenues() {}

  /** Answers with the host's wall-clock time. */
  public static final class WallClock extends Venue {
    @Override
    long timeOf(Operation operation) {
      return System.currentTimeMillis();
    }
  }

  /** Iterates over a hash set of objects that use the identity hash code. */
  public static final class HashOrder extends Venue {
    @Override
    Collection<Order> inTurn(List<Order> gone) {
      return new HashSet<>(gone);
    }
  }

  /** Iterates over a {@code Set.of}, whose order differs in each JVM. */
  public static final class SaltedOrder extends Venue {
    @Override
    long numberOf(long trade) {
      return 10 * trade + Set.of(1, 2, 3, 4, 5, 6, 7).iterator().next();
    }
  }

  /**
   * Omits a field from its snapshots. The field never affects answers, and rarely affects outputs.
   */
  public static final class ForgottenField extends Venue {
    @Override
    long kept(long number) {
      return 0;
    }
  }

  /** Counts in a static field, which outlives the instance. */
  public static final class StaticCounter extends Venue {
    private static final AtomicLong TRADES = new AtomicLong();

    @Override
    long numberOf(long trade) {
      return TRADES.incrementAndGet();
    }
  }

  /** Publishes its process id on a stream. */
  public static final class LocalOutput extends Venue {
    @Override
    long tick(long number) {
      return ProcessHandle.current().pid();
    }
  }
}
