package io.hotpair.engine.internal.wiring;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.session.NamedSession;
import org.agrona.DirectBuffer;

/**
 * Wraps the application's answer callbacks, so that their exceptions do not stop the apply thread.
 * Continuing is safe, because an operation is fully applied before its callback runs.
 */
record GuardedAnswers(InProcessAnswers answers, EventLog log) implements InProcessAnswers {
  @Override
  public void onAnswer(
      long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
    try {
      answers.onAnswer(clientSequence, sequence, buffer, offset, length);
    } catch (Throwable e) {
      report("onAnswer", "Operation " + clientSequence + " was applied", e);
    }
  }

  @Override
  public void onDropped(long clientSequence) {
    try {
      answers.onDropped(clientSequence);
    } catch (Throwable e) {
      report("onDropped", "Operation " + clientSequence + " had no effect", e);
    }
  }

  @Override
  public void onUnknown(long clientSequence) {
    // Also a notice, because an application that does not override onUnknown would learn nothing.
    log.notices()
        .report(
            NoticeCode.OUTCOME_UNKNOWN,
            "outcomeUnknown",
            "This node will not apply some in-process operations that it accepted."
                + " Another node may have committed them. Check the service's state"
                + " before you offer them again; InProcessAnswers.onUnknown names each one.");
    try {
      answers.onUnknown(clientSequence);
    } catch (Throwable e) {
      report("onUnknown", "The outcome of operation " + clientSequence + " is unknown", e);
    }
  }

  @Override
  public void onNoAnswer(long clientSequence, String reason) {
    guard(
        "onNoAnswer",
        "Operation " + clientSequence + " was applied",
        () -> answers.onNoAnswer(clientSequence, reason));
  }

  @Override
  public void onSkipped(long clientSequence) {
    guard(
        "onSkipped",
        "Operation " + clientSequence + " had no effect",
        () -> answers.onSkipped(clientSequence));
  }

  @Override
  public void onNameOpened(NamedSession session) {
    guard("onNameOpened", "The name is open", () -> answers.onNameOpened(session));
  }

  @Override
  public void onFenced(long lastApplied, String reason) {
    guard("onFenced", "The session is fenced", () -> answers.onFenced(lastApplied, reason));
  }

  @Override
  public void onNameRefused(String reason) {
    guard("onNameRefused", "The name was not opened", () -> answers.onNameRefused(reason));
  }

  @Override
  public void onNameReleased() {
    guard("onNameReleased", "The name was released", answers::onNameReleased);
  }

  @Override
  public void onSessionLost(String reason) {
    guard("onSessionLost", "The session has ended", () -> answers.onSessionLost(reason));
  }

  /**
   * Runs a callback, and reports any exception as a notice. This method may allocate, so use it
   * only for infrequent callbacks.
   */
  private void guard(String method, String outcome, Runnable call) {
    try {
      call.run();
    } catch (Throwable e) {
      report(method, outcome, e);
    }
  }

  private void report(String method, String outcome, Throwable error) {
    new IsolatedFaults(log)
        .onCallbackFailed(
            "InProcessAnswers." + method, outcome + ", and the call is not repeated.", error);
  }
}
