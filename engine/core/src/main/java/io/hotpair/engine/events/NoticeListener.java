package io.hotpair.engine.events;

/** Receives {@link Notices}, which report conditions that need an operator's attention. */
@FunctionalInterface
public interface NoticeListener {
  /**
   * Called when a notice is raised or cleared. The calls come in order, on a background thread of
   * the event log, so this method may be slow. If it throws an exception, Hotpair raises a notice
   * and keeps running. The call is not repeated.
   *
   * @param notice describes the condition.
   * @param isOver true if the condition has ended, false if it has begun.
   */
  void onNotice(Notice notice, boolean isOver);
}
