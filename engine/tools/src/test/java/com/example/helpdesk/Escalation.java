package com.example.helpdesk;

import java.time.Duration;

/** The dependency of {@link HelpDesk}. */
public interface Escalation {
  /** Returns how long a ticket may stay open before it is escalated. */
  Duration delayOf(long ticket);

  /** Escalates a few tickets at once. The timers of all others outlast any test. */
  final class Standard implements Escalation {
    @Override
    public Duration delayOf(long ticket) {
      return ticket % 8 == 0 ? Duration.ofMillis(20) : Duration.ofDays(3);
    }
  }
}
