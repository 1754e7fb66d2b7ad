package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/** Passes the requests of {@code hotpair switch} to a watchdog on the same host. */
public final class SwitchRequests extends OperatorRequests {
  private static final String DONE = "switched";

  /** What is asked about a site. */
  public enum Step {
    /** Describe the switch, and change nothing. */
    PLAN,
    /** Begin or reverse the switch. */
    BEGIN,
    /** Respond with the active site's name, or with nothing during a switch. */
    ACTIVE
  }

  public SwitchRequests(Path directory) {
    super(directory, "SWITCH", "SWITCH-ANSWER");
  }

  /**
   * Throws a {@link NotDoneException} with the reason if the watchdog refuses or does not answer.
   */
  public String ask(Step step, String site, int seconds) {
    // The prefix keeps a site's name from looking like a refusal.
    return ask(DONE, step + " " + site, seconds).substring(1);
  }

  /** Serves the pending request, if there is one. */
  public void serve(BiFunction<Step, String, Future<String>> watchdog, EventLog log) {
    serve(
        text ->
            describe(
                DONE,
                text,
                () -> {
                  String[] words = text.split(" ", 2);
                  return "=" + watchdog.apply(Step.valueOf(words[0]), words[1]).get();
                }),
        log);
  }
}
