package io.hotpair.engine.internal.adapter;

import java.util.concurrent.TimeUnit;

/**
 * How often a process contacts the watchdog, apart from its heartbeats.
 *
 * @param retryNs the interval between registration requests.
 * @param reminderNs the interval at which an already registered process announces itself again.
 * @param versionsNs the interval between reports of the wire versions. The watchdog regards a
 *     process as absent after one second without a report.
 * @param discoveryNs how long a process with a new directory waits for a response from a second
 *     cluster before it joins the first.
 */
public record RegistrationTimings(
    long retryNs, long reminderNs, long versionsNs, long discoveryNs) {
  public static final RegistrationTimings DEFAULT =
      new RegistrationTimings(
          TimeUnit.MILLISECONDS.toNanos(10),
          TimeUnit.MILLISECONDS.toNanos(100),
          TimeUnit.MILLISECONDS.toNanos(250),
          TimeUnit.MILLISECONDS.toNanos(100));

  /**
   * Returns a copy in which a new node joins the first cluster that accepts it, without waiting for
   * others. Use this on a network with only one cluster, for example in a test.
   */
  public RegistrationTimings withoutDiscovery() {
    return new RegistrationTimings(retryNs, reminderNs, versionsNs, 0);
  }
}
