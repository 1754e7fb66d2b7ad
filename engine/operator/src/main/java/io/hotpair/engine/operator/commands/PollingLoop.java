package io.hotpair.engine.operator.commands;

import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.process.server.Lifetime;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** Runs the event loop of a gateway or a feed, until the process is to end. */
final class PollingLoop {
  private static final int YIELDS = 100;
  private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
  private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

  private final Lifetime lifetime;
  private final IdleStrategy idle;
  private final boolean mayBlock;
  private volatile boolean isEnding;

  @FunctionalInterface
  interface Poll {
    int run() throws IOException;
  }

  /** Blocks until there is work. Returns false if that is not possible. */
  @FunctionalInterface
  interface Wait {
    boolean run() throws IOException;
  }

  /**
   * By default, a thread that does not block yields for about a round trip, because no datagram
   * ends a park.
   */
  PollingLoop(Settings settings, Lifetime lifetime) {
    this.lifetime = lifetime;
    idle =
        settings.getEnum(Setting.IDLE, IdlePolicy.class) == IdlePolicy.AUTO
            ? new BackoffIdleStrategy(0, YIELDS, MIN_PARK_NS, MAX_PARK_NS)
            : IdleMode.ofClient(settings).newStrategy();
    mayBlock = IdleMode.of(settings, Setting.IDLE) == IdleMode.WAIT;
  }

  void run(Poll poll, Wait wait) throws IOException {
    Thread waiter = new Thread(this::awaitEnd, "lifetime");
    waiter.setDaemon(true);
    waiter.start();
    while (!isEnding) {
      int work = poll.run();
      if (work == 0 && mayBlock && wait.run()) {
        idle.reset();
      } else {
        idle.idle(work);
      }
    }
  }

  private void awaitEnd() {
    try {
      lifetime.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    isEnding = true;
  }
}
