package io.hotpair.engine.internal.adapter;

import java.util.concurrent.TimeUnit;

/**
 * How often a process contacts the watchdog, apart from its heartbeats.
 *
 * @param retryNs the interval between registration requests.
 * @param reminderNs the interval at which a granted registration is repeated.
 * @param versionsNs the interval between reports of the wire versions. The watchdog regards a
 *     process as absent after one second without a report.
 * @param discoveryNs how long a new directory waits for a second cluster that would register it.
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
   * Returns a copy without the discovery wait, for a network with only one cluster, such as a
   * test's.
   */
  public RegistrationTimings withoutDiscovery() {
    return new RegistrationTimings(retryNs, reminderNs, versionsNs, 0);
  }
}
