package io.hotpair.engine.config;

/**
 * What a duty thread does while it has no work ({@code hotpair.idle}, {@code
 * hotpair.watchdog.idle}).
 */
public enum IdlePolicy {
  /**
   * Uses {@link #WAIT} on a host with fewer than eight processors, and {@link #YIELD} otherwise.
   * Clients, subscribers and the test kit use {@link #WAIT} on every host.
   */
  AUTO,
  /** Blocks in the kernel until a datagram arrives, for at most a millisecond. */
  WAIT,
  /** Spins briefly, then parks for up to 100 microseconds. */
  BACKOFF,
  /** Yields the core to other threads. */
  YIELD,
  /** Spins. Use this only on a core that is reserved for the thread. */
  SPIN
}
