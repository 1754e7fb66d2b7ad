package io.hotpair.engine.service;

/** What a service may ask of its replica, from within its callbacks only. */
public interface ServiceContext {
  /**
   * Schedules a timer, or moves it if one with this correlation id is pending. Timers are part of
   * the replicated state: they fire as sequenced records and survive promotion. Those that are due
   * fire in the order of their deadlines, and of their correlation ids where these are equal.
   *
   * @param correlationId chosen by the service.
   * @param deadlineNs replicated time at or after which it fires, nanoseconds since
   *     1970-01-01T00:00Z.
   */
  void scheduleTimer(long correlationId, long deadlineNs);

  /**
   * Cancels a pending timer.
   *
   * @param correlationId of the timer.
   * @return true if it was pending; once it was sequenced it is no longer, so it cannot fire after
   *     true.
   */
  boolean cancelTimer(long correlationId);

  /**
   * The way to say something without being asked: to owners, and on public streams. To be called in
   * {@link ReplicatedService#onStart}, once.
   *
   * @param streams names of the public streams, numbered from 1; lower-case letters, digits, dots
   *     and hyphens. A later build may add names at the end.
   * @return may be kept.
   */
  default Outputs outputs(String... streams) {
    throw new UnsupportedOperationException("this context does not support outputs");
  }

  /**
   * Which stream of another component feeds a session: what that one says there arrives here as
   * operations, each exactly once and in order.
   *
   * @param sessionId of an operation.
   * @return component and stream, such as {@code matching.trades}; empty for a client's session.
   */
  default String link(long sessionId) {
    return "";
  }
}
