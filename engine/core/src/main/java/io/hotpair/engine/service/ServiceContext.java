package io.hotpair.engine.service;

/**
 * Gives a service access to timers, outputs and links. Call these methods only from the service's
 * callbacks.
 */
public interface ServiceContext {
  /**
   * Schedules a timer, or reschedules the pending timer that has the same correlation id.
   *
   * <p>Timers are part of the replicated state. They fire through journal records, and they survive
   * a failover. Timers that are due fire in deadline order. Timers with equal deadlines fire in the
   * order of their correlation ids.
   *
   * @param correlationId an id that the service chooses.
   * @param deadlineNs the earliest replicated time at which the timer fires, in nanoseconds since
   *     1970-01-01T00:00Z.
   */
  void scheduleTimer(long correlationId, long deadlineNs);

  /**
   * Cancels a pending timer.
   *
   * @return true if the timer was pending. After a result of true, the timer does not fire.
   */
  boolean cancelTimer(long correlationId);

  /**
   * Declares the service's public streams, and returns the object for publishing outputs. Call this
   * method once, in {@link ReplicatedService#onStart}.
   *
   * @param streams the names of the public streams, which are numbered from 1 in this order. A name
   *     consists of lower-case letters, digits, dots and hyphens. A later build may append names.
   * @return the publisher for streams and owners. The service may keep this reference.
   */
  default Outputs outputs(String... streams) {
    throw new UnsupportedOperationException("this context does not support outputs");
  }

  /**
   * Returns the name of the link that feeds a session. A link delivers the outputs on another
   * component's stream to this service as operations, exactly once and in order.
   *
   * @param sessionId the {@link Operation#sessionId()} of an operation.
   * @return the component and the stream, such as {@code matching.trades}, or an empty string for a
   *     client's session.
   */
  default String link(long sessionId) {
    return "";
  }
}
