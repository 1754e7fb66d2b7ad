package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.JournalException;
import io.hotpair.transport.task.BackgroundTask;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Reports exceptions that do not affect the serving state. If a callback or task fails repeatedly,
 * only its first failure produces a notice and a stack trace. It is reported again after a minute
 * without failures. Thread-safe.
 */
public final class IsolatedFaults {
  private static final int LOGGED_FRAMES = 20;
  private static final int LONGEST_DESCRIPTION = 1000;

  private final EventLog log;

  public IsolatedFaults(EventLog log) {
    this.log = log;
    var _ = OutOfMemory.HEAP; // initializes the class while there is room
  }

  /**
   * Wraps a background task that cannot damage the serving state. A failure raises a notice, and
   * the task runs again. Only a {@link JournalException} stops the process, because the disk may
   * have lost written data.
   */
  public Agent isolated(Agent task) {
    return wrap(task, error -> error instanceof JournalException);
  }

  /**
   * Wraps a background task without which the process must not serve. Only a lack of memory raises
   * a notice and lets the task run again, so each cycle must be repeatable.
   */
  public Agent essential(Agent task) {
    return wrap(task, error -> !OutOfMemory.mayExplain(error));
  }

  private Agent wrap(Agent task, Predicate<Throwable> isFatal) {
    return new BackgroundTask(
        task, isFatal, error -> onTaskFailed(task.roleName(), error), SystemNanoClock.INSTANCE);
  }

  /**
   * Reports an exception from an application callback.
   *
   * @param impact one sentence that describes the effect of the failure
   */
  public void onCallbackFailed(String callback, String impact, Throwable error) {
    try {
      reportCallback(callback, impact, error);
    } catch (Error e) {
      // A query can fill the heap for a while, and on both nodes. Its report must not stop them.
      OutOfMemory.rethrowOtherError(e);
    }
  }

  private void reportCallback(String callback, String impact, Throwable error) {
    String text =
        callback
            + " threw "
            + describe(error)
            + StackTraces.placeOf(error)
            + ". "
            + impact
            + " Fix the callback; the event callbackFailed has the stack trace.";
    if (log.notices().report(NoticeCode.CALLBACK_FAILED, "callback." + callback, text)) {
      log.event(
          "callbackFailed",
          "callback",
          callback,
          "error",
          describe(error),
          "at",
          at(error),
          "trace",
          StackTraces.of(error));
    }
  }

  /** Reports an exception from one of Hotpair's background tasks. */
  public void onTaskFailed(String task, Throwable error) {
    String text =
        "The background task "
            + task
            + " threw "
            + describe(error)
            + ". The process keeps serving. If this notice persists, check the event"
            + " taskFailed for the cause, and restart this process while the others are running.";
    if (log.notices().report(NoticeCode.TASK_FAILED, "task." + task, text)) {
      log.event("taskFailed", "task", task, "error", describe(error), "at", at(error));
    }
  }

  private static String describe(Throwable error) {
    String text = SnapshotException.textOf(error);
    return text.substring(0, Math.min(text.length(), LONGEST_DESCRIPTION));
  }

  private static List<String> at(Throwable error) {
    return Arrays.stream(error.getStackTrace()).limit(LOGGED_FRAMES).map(String::valueOf).toList();
  }
}
