package io.hotpair.transport.task;

import io.aeron.exceptions.AeronEvent;
import org.agrona.ErrorHandler;

/** Reports that a cycle of a media driver's background task has failed. The task runs again. */
public final class TaskFailedEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String task;
  private final Throwable failure;

  private TaskFailedEvent(String task, Throwable failure) {
    super("the background task " + task + " threw " + failure + ", and will run again");
    this.task = task;
    this.failure = failure;
  }

  /** Returns a handler that passes a task's failures to the driver's handler as such events. */
  public static ErrorHandler reportTo(ErrorHandler events, String task) {
    return failure -> events.onError(new TaskFailedEvent(task, failure));
  }

  public String task() {
    return task;
  }

  public Throwable failure() {
    return failure;
  }
}
