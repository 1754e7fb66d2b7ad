package io.hotpair.transport.driver;

import io.aeron.Aeron;
import io.aeron.Counter;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs an Aeron client's duty cycle for as long as its driver is alive.
 *
 * <p>A client that has lost its driver closes itself in its next duty cycle. That would unmap
 * counters and buffers that other threads are still writing, and crash the process with SIGSEGV.
 * This class therefore stops invoking the client. The memory stays mapped until the client is
 * closed, after those threads have ended.
 */
final class AeronClientInvoker {
  private static final int TYPE_ID = 1_999;

  private final AgentInvoker invoker;

  /**
   * Aeron closes this counter as soon as it detects the loss of the driver. No other indication
   * comes early enough.
   */
  private final Counter livenessCounter;

  /** Null for an embedded driver, which shares the client's clock. */
  private final ExternalDriverLink link;

  AeronClientInvoker(Aeron aeron, String name, ExternalDriverLink link) {
    this.link = link;
    invoker = aeron.conductorAgentInvoker();
    livenessCounter = aeron.addCounter(TYPE_ID, "client of " + name);
    if (link != null) {
      link.open(aeron);
    }
  }

  /** Returns whether the driver is gone. Thread-safe. */
  boolean isLost() {
    return livenessCounter.isClosed();
  }

  /** Runs one duty cycle of the client, unless the driver is gone. */
  int invoke() {
    int work = isLost() ? 0 : invoker.invoke();
    if (link != null && !isLost()) {
      link.beat();
    }
    return work;
  }
}
