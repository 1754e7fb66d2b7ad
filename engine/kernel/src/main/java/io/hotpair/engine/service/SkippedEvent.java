package io.hotpair.engine.service;

import org.jspecify.annotations.Nullable;

/**
 * An event that an operator has skipped with {@code hotpair skip}, because its callback throws.
 *
 * @param kind the callback that was left out.
 * @param id the timer's correlation id, or else the session id.
 * @param timestampNs the replicated time, in nanoseconds since 1970-01-01T00:00Z.
 * @param operation the skipped operation, which is valid only during the call. It is null for the
 *     other kinds.
 * @see ReplicatedService#onSkipped
 */
public record SkippedEvent(Kind kind, long id, long timestampNs, @Nullable Operation operation) {
  /** The callbacks that can be skipped. */
  public enum Kind {
    /** {@link ReplicatedService#onOperation}. The client learns that it was skipped. */
    OPERATION,
    /** {@link ReplicatedService#onTimer}. The timer is no longer pending. */
    TIMER,
    /** {@link ReplicatedService#onSessionOpen}. The session is open. */
    SESSION_OPEN,
    /** {@link ReplicatedService#onSessionNamed}. The session has its name. */
    SESSION_NAMED,
    /** {@link ReplicatedService#onSessionClose}. The session has ended. */
    SESSION_CLOSE
  }
}
