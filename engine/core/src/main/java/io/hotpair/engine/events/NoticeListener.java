package io.hotpair.engine.events;

/** Hears of conditions that an operator should know of ({@link Notices}). */
@FunctionalInterface
public interface NoticeListener {
  /**
   * A condition has begun, or has ended. Called by the event log's own thread, in order; it may be
   * slow. If it throws, Hotpair raises a notice and keeps running; the call is not repeated.
   *
   * @param notice that says what the condition is.
   * @param isOver whether it has ended.
   */
  void onNotice(Notice notice, boolean isOver);
}
