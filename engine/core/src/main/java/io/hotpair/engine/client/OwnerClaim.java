package io.hotpair.engine.client;

import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.SystemEpochNanoClock;

/**
 * An application instance's claim to an owner's outputs. If several clients or subscribers want the
 * same owner, the nodes serve the one whose claim was made last, by the clocks of their hosts.
 *
 * <p>By default, each new client or subscriber makes a new claim. If your application reconnects
 * after a failure, make one claim at startup, and pass it to every {@link ClientContext#claim} or
 * {@link FollowerContext#claim}. A new connection then replaces the instance's earlier connections,
 * but never an instance that started later. Thread-safe.
 */
public final class OwnerClaim {
  private final AtomicLong startedNs;

  private OwnerClaim(long startedNs) {
    this.startedNs = new AtomicLong(startedNs);
  }

  /** Makes a claim that takes precedence over all earlier claims. */
  public static OwnerClaim now() {
    return new OwnerClaim(new SystemEpochNanoClock().nanoTime());
  }

  /**
   * Makes a claim for a tool that must not disturb an application. It yields to every claim from
   * {@link #now}, earlier or later, and takes precedence only over earlier claims of its own kind.
   */
  public static OwnerClaim unlessInUse() {
    return new OwnerClaim(System.currentTimeMillis()); // as nanoseconds, this is in 1970
  }

  /**
   * Returns the start time for the next subscription to report. Each is one nanosecond later than
   * the last, because the nodes keep a closed subscription until it times out.
   */
  long nextStartedNs() {
    return startedNs.getAndIncrement();
  }
}
