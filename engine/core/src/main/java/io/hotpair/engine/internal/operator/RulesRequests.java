package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.protocol.RuleVersions;
import java.nio.file.Path;

/**
 * How {@code hotpair rules} tells a primary on the same host not to wait for nodes that are gone.
 */
public final class RulesRequests extends OperatorRequests {
  /** Puts newer rules in force. */
  @FunctionalInterface
  public interface Raiser {
    /**
     * Does it, if only the nodes in {@code without} are waited for, one bit for each id. Returns
     * what came of it, which begins with "not" where nothing did.
     */
    String raise(RuleVersions next, long without);
  }

  public RulesRequests(Path directory) {
    super(directory, "RULES", "RULES-ANSWER");
  }

  /**
   * Asks, and waits for the answer; {@code without} is as for a {@link Raiser}.
   *
   * @throws NotDoneException if they were not raised; it says why.
   */
  public String ask(RuleVersions next, long without, int seconds) {
    return ask("raised", next.hotpair() + " " + next.service() + " " + without, seconds);
  }

  /** Carries out what was asked, if anything was. */
  public void serve(Raiser node, EventLog log) {
    serveNumbers(
        "raised",
        said ->
            node.raise(
                new RuleVersions(Math.toIntExact(said[0]), Math.toIntExact(said[1])), said[2]),
        log);
  }
}
