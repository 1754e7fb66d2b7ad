package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.kernel.model.RuleVersions;
import java.nio.file.Path;

/**
 * Passes a request from {@code hotpair rules} to a primary on the same host, to raise the rules
 * version without waiting for absent nodes.
 */
public final class RulesRequests extends OperatorRequests {
  /** Raises the rules version. */
  @FunctionalInterface
  public interface Raiser {
    /**
     * Raises the rules version, provided that the upgrade is waiting only for the nodes in {@code
     * without}.
     *
     * @param without a bit mask of node ids
     * @return the outcome, which starts with "not" if the version was not raised
     */
    String raise(RuleVersions next, long without);
  }

  public RulesRequests(Path directory) {
    super(directory, "RULES", "RULES-ANSWER");
  }

  /**
   * Sends the request and waits for the response.
   *
   * @param without a bit mask of the node ids not to wait for
   * @throws NotDoneException if the version was not raised; the message gives the reason
   */
  public String ask(RuleVersions next, long without, int seconds) {
    return ask("raised", next.hotpair() + " " + next.service() + " " + without, seconds);
  }

  /** Serves the pending request, if there is one. */
  public void serve(Raiser node, EventLog log) {
    serveNumbers(
        "raised",
        said ->
            node.raise(
                new RuleVersions(Math.toIntExact(said[0]), Math.toIntExact(said[1])), said[2]),
        log);
  }
}
