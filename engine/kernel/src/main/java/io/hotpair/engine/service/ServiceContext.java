package io.hotpair.engine.service;

/**
 * Gives a service access to timers, outputs and sessions. Call these methods only from the
 * service's callbacks.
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
   * Returns the replicated time, in nanoseconds since 1970-01-01T00:00Z. It is the timestamp of the
   * record that is being applied, or else of the last one. It is 0 before the first record.
   */
  default long timestampNs() {
    throw new UnsupportedOperationException("this context has no time");
  }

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

  /**
   * Returns a session's durable name. It is fixed before the session's first operation, and is the
   * same on every node and in every replay. Does not allocate.
   *
   * <p>A client chooses its name. Trust a name only together with {@link #clientKey}, because any
   * client may open a name that nobody has used yet.
   *
   * @param sessionId the {@link Operation#sessionId()} of an operation, or the id in a callback.
   * @return the name, or an empty string if the session is anonymous or has ended.
   */
  default String sessionName(long sessionId) {
    return "";
  }

  /**
   * Returns the name of the client key that a session uses. It is the same on every node and in
   * every replay. It is authenticated only if the cluster has a key, and a process with the
   * cluster's own key can claim any name. Does not allocate.
   *
   * @param sessionId the {@link Operation#sessionId()} of an operation, or the id in a callback.
   * @return the name, or an empty string for the cluster's own key, an in-process client, a link, a
   *     cluster without keys, or a session that has ended.
   */
  default String clientKey(long sessionId) {
    return "";
  }

  /**
   * Ends a remote client's session when the current callback returns. The client still gets the
   * answer to the current operation, and none of the session's later operations is applied. Hotpair
   * then calls {@link ReplicatedService#onSessionClose(long, long, CloseReason)}.
   *
   * <p>The client may open another session. To keep it out, also reject its operations.
   *
   * @return false if nothing has changed. The session has ended already, or belongs to an
   *     in-process client or a link.
   * @throws IllegalStateException unless the current callback is for an operation, a timer, a
   *     session or a service version.
   */
  default boolean closeSession(long sessionId) {
    return false;
  }
}
