package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How a duty thread idles when it has no work. */
public enum IdleMode {
  /**
   * Blocks in the kernel until a datagram arrives, for at most a millisecond. A thread that does
   * not run a media driver backs off instead.
   */
  WAIT,
  /**
   * Spins briefly, then parks for up to 100 microseconds. The system's wake-up delay can double
   * that time. This mode never yields, because many yielding threads take cores away from threads
   * that have work.
   */
  BACKOFF,
  /** Yields to other threads without sleeping. */
  YIELD,
  /** Busy-spins. Use this with dedicated cores. */
  SPIN;

  /**
   * The number of processors from which the "auto" setting selects {@link #YIELD} instead of {@link
   * #WAIT}. Such a machine can spare a core for a thread that never sleeps.
   */
  private static final int ROOMY_PROCESSORS = 8;

  /**
   * The number of spins before a thread parks. A few spins are enough, because each duty cycle
   * polls every socket and takes about 10 microseconds.
   */
  private static final long SPINS = 2;

  /**
   * The longest time that a thread blocks in {@link #WAIT} mode. It cannot be shorter, because a
   * selector's timeout has a resolution of one millisecond.
   */
  static final long LONGEST_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long YIELDS = 0;
  private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
  private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

  /**
   * Resolves an idle setting for this machine.
   *
   * @throws io.hotpair.engine.config.SettingsException if the setting names an unknown mode
   */
  public static IdleMode of(Settings settings, Setting setting) {
    boolean isRoomy = Runtime.getRuntime().availableProcessors() >= ROOMY_PROCESSORS;
    return of(settings, setting, isRoomy ? YIELD : WAIT);
  }

  private static IdleMode of(Settings settings, Setting setting, IdleMode automatic) {
    return switch (settings.getEnum(setting, IdlePolicy.class)) {
      case AUTO -> automatic;
      case WAIT -> WAIT;
      case BACKOFF -> BACKOFF;
      case YIELD -> YIELD;
      case SPIN -> SPIN;
    };
  }

  /**
   * Resolves {@code hotpair.idle} for a client or subscriber. "auto" means "wait" on every machine,
   * because an idle application must not use a whole core.
   */
  public static IdleMode ofClient(Settings settings) {
    return of(settings, Setting.IDLE, WAIT);
  }

  /**
   * Resolves {@code hotpair.idle} for the dedicated threads of a watchdog's media driver. With
   * "auto", they idle like the watchdog's own thread.
   */
  static IdleMode ofWatchdogDriver(Settings settings) {
    return of(settings, Setting.IDLE, of(settings, Setting.WATCHDOG_IDLE));
  }

  /** Creates an idle strategy for a single thread. */
  public IdleStrategy newStrategy() {
    return switch (this) {
      case WAIT, BACKOFF -> new BackoffIdleStrategy(SPINS, YIELDS, MIN_PARK_NS, MAX_PARK_NS);
      case YIELD -> new YieldingIdleStrategy();
      case SPIN -> new BusySpinIdleStrategy();
    };
  }

  /**
   * Creates an idle strategy for the thread that runs the media driver. In {@link #WAIT} mode, the
   * strategy blocks on the driver's sockets, provided that the driver is in invoker mode. In all
   * other cases, the result is the same as from {@link #newStrategy()}.
   */
  public IdleStrategy newStrategy(MediaDriverLauncher driver) {
    IdleStrategy waiting = this == WAIT ? driver.idleStrategy() : null;
    return waiting == null ? newStrategy() : waiting;
  }
}
