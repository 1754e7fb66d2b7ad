package io.hotpair.transport.driver;

import io.aeron.Aeron;
import io.aeron.status.HeartbeatTimestamp;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Keeps an Aeron client and its external driver connected when the system clock jumps forward. Both
 * use wall-clock heartbeats, so a jump would make each consider the other dead.
 *
 * <p>This class serves as the client's clock. It returns the time of the driver's last heartbeat
 * plus the monotonic time since then. It also updates the client's heartbeat on every duty cycle
 * instead of twice a second, so that the driver sees the new time at its next check. Use it only on
 * the thread that runs the client.
 */
final class ExternalDriverLink implements EpochClock {
  private final EpochClock system;
  private RingBuffer driver;

  /** The client's heartbeat counter, or null if the driver tracks its clients in another way. */
  private AtomicCounter heartbeat;

  private long beatMs;
  private long heardNs;

  /**
   * Creates a link for a client that is about to connect.
   *
   * @param system the clock that the driver uses.
   */
  ExternalDriverLink(EpochClock system) {
    this.system = system;
  }

  /**
   * Finds the heartbeat counters. Call this after the client has connected and the driver has
   * registered it.
   */
  void open(Aeron aeron) {
    int heartbeatId =
        HeartbeatTimestamp.findCounterIdByRegistrationId(
            aeron.countersReader(), HeartbeatTimestamp.HEARTBEAT_TYPE_ID, aeron.clientId());
    if (heartbeatId != CountersReader.NULL_COUNTER_ID) {
      heartbeat = new AtomicCounter(aeron.context().countersValuesBuffer(), heartbeatId);
    }
    driver = aeron.context().toDriverBuffer();
  }

  /** Updates the client's heartbeat. */
  void beat() {
    if (heartbeat != null) {
      heartbeat.setRelease(system.time());
    }
  }

  @Override
  public long time() {
    long nowBeatMs = driver == null ? Aeron.NULL_VALUE : driver.consumerHeartbeatTime();
    if (nowBeatMs == Aeron.NULL_VALUE) {
      return system.time(); // the driver has exited, so let the client time it out
    }
    long nowNs = System.nanoTime();
    if (nowBeatMs != beatMs) {
      beatMs = nowBeatMs;
      heardNs = nowNs;
    }
    return beatMs + TimeUnit.NANOSECONDS.toMillis(nowNs - heardNs);
  }
}
