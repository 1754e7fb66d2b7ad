package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import java.util.Arrays;
import java.util.List;

/**
 * Reports an exception that does not put the serving state in doubt. Each source raises one notice
 * and logs one stack trace, however often it fails, until it has been quiet for a minute. Any
 * thread.
 */
public final class IsolatedFaults {
  private static final int LOGGED_FRAMES = 20;
  private static final int LONGEST_DESCRIPTION = 1000;

  private final EventLog log;

  public IsolatedFaults(EventLog log) {
    this.log = log;
  }

  /** An application callback threw. The impact is one sentence. */
  public void onCallbackFailed(String callback, String impact, Throwable error) {
    String text =
        callback
            + " threw "
            + describe(error)
            + ". "
            + impact
            + " Fix the callback; the event callbackFailed has the stack trace.";
    if (log.notices().report(NoticeCode.CALLBACK_FAILED, "callback." + callback, text)) {
      log.event("callbackFailed", "callback", callback, "error", describe(error), "at", at(error));
    }
  }

  /** One of Hotpair's background tasks threw. */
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
    String text = error.toString();
    return text.substring(0, Math.min(text.length(), LONGEST_DESCRIPTION));
  }

  private static List<String> at(Throwable error) {
    return Arrays.stream(error.getStackTrace()).limit(LOGGED_FRAMES).map(String::valueOf).toList();
  }
}
