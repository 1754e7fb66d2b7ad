package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import io.hotpair.engine.kernel.node.links.LinkPlan;
import io.hotpair.engine.kernel.node.links.LinkResult;
import io.hotpair.engine.kernel.state.LinkMove;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Passes the requests of {@code hotpair resume} to a primary on the same host. */
public final class LinkRequests extends OperatorRequests {
  /** A request has a plan's id, a position and the link. With this id, it asks for a plan. */
  private static final String NO_PLAN = "plan";

  private static final String RESUMED = "resumed";
  private static final String UNKNOWN =
      "not known whether the link was resumed, because the move was not committed in time. Run the command"
          + " without --yes on the primary's host. It refuses a link that is running";

  /** Longer than a plan waits for a silent source, and shorter than the command's default wait. */
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(18);

  /** A plan's text, and the id that confirms it. */
  public record Plan(long id, String text) {}

  public LinkRequests(Path directory) {
    super(directory, "LINK", "LINK-ANSWER");
  }

  /**
   * Asks for a plan, which changes nothing.
   *
   * @param after the output after which to resume, or {@link LinkFeeds#SUGGESTED}.
   * @throws NotDoneException if there is no plan; the message gives the reason.
   */
  public Plan plan(String source, long after, int seconds) {
    String[] parts = ask(RESUMED, NO_PLAN + " " + after + " " + source, seconds).split(" ", 2);
    return new Plan(Long.parseLong(parts[0]), parts[1]);
  }

  /**
   * Carries out a plan, and describes the outcome.
   *
   * @param after the position that the plan must have, or {@link LinkFeeds#SUGGESTED} for any.
   * @throws NotDoneException if the link was not moved, or may not have been.
   */
  public String confirm(String source, long planId, long after, int seconds) {
    return ask(RESUMED, planId + " " + after + " " + source, seconds);
  }

  /** Serves the pending request, if there is one. This can block for seconds. */
  public void serve(LinkFeeds links, EventLog log) {
    serve(text -> answer(text, links, log), log);
  }

  private static String answer(String text, LinkFeeds links, EventLog log) {
    if (!text.matches("(plan|-?[0-9]{1,18}) -?[0-9]{1,18} .+")) {
      return "not resumed: the request cannot be read: " + text;
    }
    String[] parts = text.split(" ", 3);
    long after = Long.parseLong(parts[1]);
    boolean isPlan = parts[0].equals(NO_PLAN);
    LinkResult result =
        isPlan
            ? links.plan(parts[2], after)
            : links.confirm(parts[2], Long.parseLong(parts[0]), after);
    return switch (await(result)) {
      case DONE ->
          isPlan
              ? result.plan().id() + " " + result.plan().describe()
              : onMoved(result.plan(), log);
      case REFUSED -> "not resumed: " + result.reason();
      case PENDING, UNKNOWN ->
          isPlan ? "not resumed: the node is busy or is stopping. Repeat the command" : UNKNOWN;
    };
  }

  private static LinkResult.Outcome await(LinkResult result) {
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (result.outcome() == LinkResult.Outcome.PENDING
        && System.nanoTime() - deadlineNs < 0
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
    result.abandon();
    return result.outcome();
  }

  private static String onMoved(LinkPlan plan, EventLog log) {
    LinkMove move = plan.move();
    log.event(
        "linkMoved",
        "link",
        plan.source(),
        "from",
        move.formerNumber(),
        "to",
        move.number(),
        "plan",
        plan.describe());
    return "the link " + plan.source() + " continues after output " + move.number();
  }
}
