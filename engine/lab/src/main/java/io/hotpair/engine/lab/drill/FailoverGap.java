package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.AnswerGap;

/** A failover, and the client's longest gap between answers during that failover. */
public record FailoverGap(Failover failover, AnswerGap gap) {
  private static final double NS_PER_US = 1_000.0;
  private static final double NS_PER_MS = 1_000_000.0;

  /**
   * Converts a time to microseconds since the kill. Returns null for a step that did not happen.
   */
  Double microsAfterKill(long atNs) {
    return atNs == Failover.NEVER ? null : (atNs - failover.killedAtNs()) / NS_PER_US;
  }

  Double suspectedMicros() {
    return microsAfterKill(failover.suspectedAtNs());
  }

  Double grantedMicros() {
    return microsAfterKill(failover.grantedAtNs());
  }

  /**
   * Returns the time from the kill until answers resumed, or null if that time is unknown. If the
   * kill did not interrupt the answers, returns the time until the next answer.
   */
  Double firstAnswerMicros() {
    return gap.isKnown() ? microsAfterKill(gap.toNs()) : null;
  }

  Double gapMicros() {
    return gap.isKnown() ? Double.valueOf(gap.lengthNs() / NS_PER_US) : null;
  }

  /**
   * Returns the time from the killed process's restart until it rejoined, or null if it never
   * rejoined.
   */
  Double rejoinMillis() {
    return failover.isOver()
        ? Double.valueOf((failover.hotAtNs() - failover.restartedAtNs()) / NS_PER_MS)
        : null;
  }
}
