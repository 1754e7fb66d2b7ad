package io.hotpair.engine.internal.counters;

import io.aeron.Counter;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.TimeUnit;

/** Publishes what shows a lossy network, or offloads that do not work. Not thread-safe. */
public final class NetworkCounters {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Counter naksSent;
  private final Counter naksReceived;
  private final Counter bursts;
  private final Counter rejected;
  private long nextNs = System.nanoTime();

  public NetworkCounters(CounterSet counters) {
    int type = CounterTypes.NETWORK;
    naksSent = counters.add(type, CounterName.NAKS_SENT);
    naksReceived = counters.add(type + 1, CounterName.NAKS_RECEIVED);
    bursts = counters.add(type + 2, CounterName.BURSTS_SENT);
    rejected = counters.add(type + 3, CounterName.REJECTED_DATAGRAMS);
  }

  public void update(MediaDriverLauncher driver, long nowNs) {
    if (nowNs - nextNs >= 0) {
      nextNs = nowNs + INTERVAL_NS;
      naksSent.setRelease(driver.naksSent());
      naksReceived.setRelease(driver.naksReceived());
      bursts.setRelease(driver.burstsSent());
      rejected.setRelease(driver.rejectedDatagrams().total());
    }
  }
}
