package io.hotpair.engine.events;

/** How urgent a notice is. {@code hotpair status --check} and the shipped alerts derive from it. */
public enum Severity {
  /** Nothing is at risk. No alert fires. */
  INFO,
  /** The cluster works, but needs attention. An alert opens a ticket if the notice lasts. */
  WARNING,
  /**
   * Data is lost or at risk, clients wait, or a failover would fail. {@code hotpair status --check}
   * fails, and an alert pages.
   */
  CRITICAL
}
