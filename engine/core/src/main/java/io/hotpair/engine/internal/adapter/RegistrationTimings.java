package io.hotpair.engine.internal.adapter;

import java.util.concurrent.TimeUnit;

/**
 * How often a process contacts the watchdog apart from its heartbeats.
 *
 * @param retryNs between two registration requests.
 * @param reminderNs between two repetitions of a registration that was granted.
 * @param versionsNs between two reports of the wire versions. The watchdog regards a process as
 *     absent after one second without a report.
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

  /** For a network with one cluster only, such as that of a test. */
  public RegistrationTimings withoutDiscovery() {
    return new RegistrationTimings(retryNs, reminderNs, versionsNs, 0);
  }
}
