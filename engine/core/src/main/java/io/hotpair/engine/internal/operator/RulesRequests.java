package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.protocol.RuleVersions;
import java.nio.file.Path;

/**
 * How {@code hotpair rules} tells a primary on the same host not to wait for nodes that are gone.
 */
public final class RulesRequests {
  /** Puts newer rules in force. */
  @FunctionalInterface
  public interface Raiser {
    /**
     * Does it, if only the nodes in {@code without} are waited for, one bit for each id. Returns
     * what came of it, which begins with "not" where nothing did.
     */
    String raise(RuleVersions next, long without);
  }

  private final OperatorRequests requests;

  public RulesRequests(Path directory) {
    requests = new OperatorRequests(directory, "RULES", "RULES-ANSWER");
  }

  /**
   * Asks, and waits for the answer; {@code without} is as for a {@link Raiser}.
   *
   * @throws NotDoneException if they were not raised; it says why.
   */
  public String ask(RuleVersions next, long without, int seconds) {
    return requests.ask("raised", next.hotpair() + " " + next.service() + " " + without, seconds);
  }

  /** Carries out what was asked, if anything was. */
  public void serve(Raiser node, EventLog log) {
    requests.serveNumbers(
        "raised",
        said ->
            node.raise(
                new RuleVersions(Math.toIntExact(said[0]), Math.toIntExact(said[1])), said[2]),
        log);
  }
}
