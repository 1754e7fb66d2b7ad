package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.transport.MediaDriverLauncher;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** What a duty thread does while there is nothing to do. */
public enum IdleMode {
  /**
   * Waits in the kernel until a datagram comes, for a millisecond at most. A thread that drives no
   * media driver backs off.
   */
  WAIT,
  /**
   * Spins for a moment, then parks for up to 100 microseconds, and as long again as the system is
   * late. It does not yield: many threads that yield keep cores from those that work.
   */
  BACKOFF,
  /** Lets another thread run, and comes back at once. */
  YIELD,
  /** Keeps the core: for cores that are set aside. */
  SPIN;

  /**
   * From here on a node has cores to spare for a thread that never sleeps, beside its own other
   * threads and its neighbours'.
   */
  private static final int ROOMY_PROCESSORS = 8;

  /** A duty cycle polls every socket, some 10 microseconds, so a few are a long time. */
  private static final long SPINS = 2;

  /** A selector waits for whole milliseconds. */
  static final long LONGEST_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long YIELDS = 0;
  private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
  private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

  /**
   * What a setting comes to on this machine.
   *
   * @throws io.hotpair.engine.config.SettingsException if there is no such mode.
   */
  public static IdleMode of(Settings settings, Setting setting) {
    return switch (settings.getEnum(setting, IdlePolicy.class)) {
      case AUTO -> Runtime.getRuntime().availableProcessors() < ROOMY_PROCESSORS ? WAIT : YIELD;
      case WAIT -> WAIT;
      case BACKOFF -> BACKOFF;
      case YIELD -> YIELD;
      case SPIN -> SPIN;
    };
  }

  /** A new strategy, for one thread. */
  public IdleStrategy newStrategy() {
    return switch (this) {
      case WAIT, BACKOFF -> new BackoffIdleStrategy(SPINS, YIELDS, MIN_PARK_NS, MAX_PARK_NS);
      case YIELD -> new YieldingIdleStrategy();
      case SPIN -> new BusySpinIdleStrategy();
    };
  }

  /** A new strategy, for a thread that drives a media driver if any thread of this process does. */
  public IdleStrategy newStrategy(MediaDriverLauncher driver) {
    IdleStrategy waiting = this == WAIT ? driver.idleStrategy() : null;
    return waiting == null ? newStrategy() : waiting;
  }
}
