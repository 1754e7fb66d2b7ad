package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import java.nio.file.Path;
import java.util.concurrent.Future;

/**
 * Passes an operator's decisions, such as {@code hotpair promote}, to a watchdog on the same host.
 * The command first asks for a plan, which changes nothing, and then confirms that plan. A set of
 * nodes is passed as a bit mask of node ids.
 */
public final class DecisionRequests extends OperatorRequests {
  private static final int PLAN = 0;
  private static final int CONFIRM = 1;
  private static final int REPEAT = 2;

  private final String done;

  /** In the watchdog: the last unconfirmed plan for which the watchdog chose the nodes, or null. */
  private Plan shown;

  /**
   * The action that the watchdog would take.
   *
   * @param nodes the affected nodes, or none if the decision concerns the register
   * @param version the view version for which the plan is valid
   * @param text what the watchdog found, and what would be lost
   */
  public record Plan(long nodes, long version, String text) {}

  /**
   * Handles these requests in the watchdog. If a request cannot be executed, its future fails with
   * an exception that gives the reason.
   */
  public interface Decider {
    /**
     * Plans a promotion or an acceptance for the nodes in the bit mask. If the mask is 0, the
     * watchdog chooses the nodes.
     */
    Future<Plan> plan(long nodes);

    /** Carries out a plan, and describes the result. */
    Future<String> confirm(long nodes, long version);
  }

  private DecisionRequests(Path directory, String name, String done) {
    super(directory, name, name + "-ANSWER");
    this.done = done;
  }

  /** Returns the request channel for forced promotions. */
  public static DecisionRequests ofPromotions(Path directory) {
    return new DecisionRequests(directory, "PROMOTE", "promoted");
  }

  /** Returns the request channel for keeping the history of a side that is serving (R7). */
  public static DecisionRequests ofKeptHistories(Path directory) {
    return new DecisionRequests(directory, "KEEP", "kept");
  }

  /** Returns the request channel for accepting moved directories or a moved register. */
  public static DecisionRequests ofAcceptances(Path directory) {
    return new DecisionRequests(directory, "ACCEPT", "accepted");
  }

  /** Returns the request channel for declaring a rollback in place (H2). */
  public static DecisionRequests ofRollbacks(Path directory) {
    return new DecisionRequests(directory, "ROLLBACK", "declared");
  }

  /** Returns the request channel for confirming a loss (H2). */
  public static DecisionRequests ofLosses(Path directory) {
    return new DecisionRequests(directory, "LOSS", "accepted");
  }

  /**
   * Asks for a plan.
   *
   * @throws NotDoneException if there is nothing to decide, or the watchdog does not answer.
   */
  public Plan plan(long nodes, int seconds) {
    return parse(ask(done, PLAN + " " + nodes, seconds));
  }

  /**
   * Asks for a plan that the operator has already confirmed. If the operator named no nodes, the
   * plan has the nodes that were last shown for that view version, even if the watchdog would now
   * choose others.
   *
   * @throws NotDoneException if that plan does not hold, or the watchdog does not answer.
   */
  public Plan repeatPlan(long nodes, long version, int seconds) {
    return parse(ask(done, REPEAT + " " + nodes + " " + version, seconds));
  }

  private Plan parse(String answer) {
    if (!answer.matches("(?s)[0-9]{1,18} [0-9]{1,18} .*")) {
      throw new NotDoneException(
          "not " + done + ": another operator is running this command. Check 'hotpair status'");
    }
    String[] fields = answer.split(" ", 3);
    return new Plan(Long.parseLong(fields[0]), Long.parseLong(fields[1]), fields[2]);
  }

  /**
   * Confirms a plan, and returns the description of the result.
   *
   * @throws NotDoneException if the plan no longer holds, or the watchdog does not answer.
   */
  public String confirm(long nodes, long version, int seconds) {
    return ask(done, CONFIRM + " " + nodes + " " + version, seconds);
  }

  /** Answers the pending request, if there is one. */
  public void serve(Decider watchdog, EventLog log) {
    serveNumbers(
        done,
        request -> {
          if (request[0] == CONFIRM) {
            String result = watchdog.confirm(request[1], request[2]).get();
            shown = null;
            return result;
          }
          boolean isUnnamed = request[1] == 0;
          boolean isShown =
              isUnnamed && request[0] == REPEAT && shown != null && shown.version() == request[2];
          Plan plan = watchdog.plan(isShown ? shown.nodes() : request[1]).get();
          if (isUnnamed) {
            shown = plan;
          }
          return plan.nodes() + " " + plan.version() + " " + plan.text();
        },
        log);
  }
}
