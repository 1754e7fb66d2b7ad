package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.PositionRequest;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Routes a client's queries to an observer instead of the nodes, as long as the observer answers in
 * time. Otherwise the queries go to the nodes, and an occasional copy probes the observer. Not
 * thread-safe.
 */
final class ObserverQueries {
  private static final long TRIAL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final int observerId;
  private final SessionPort port;
  private final long timeoutNs;
  private boolean isAnswering;
  private boolean isTried;
  private long triedNs;

  /**
   * Creates a router for one observer. {@code timeoutNs} is the time after which the client resends
   * an unanswered query.
   */
  ObserverQueries(int observerId, SessionPort port, long timeoutNs) {
    this.observerId = observerId;
    this.port = port;
    this.timeoutNs = timeoutNs;
  }

  /**
   * Sends a query to the observer, if the observer is responsive or a probe is due.
   *
   * @param isAgain whether the query is being resent after a timeout.
   * @return false if the caller must send the query to the nodes.
   */
  boolean ask(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      @Nullable PositionRequest wanted,
      DirectBuffer buffer,
      int length,
      long nowNs) {
    isAnswering &= !isAgain;
    boolean isTrialDue = !isTried || nowNs - triedNs >= TRIAL_INTERVAL_NS;
    if (!isAnswering && !isTrialDue) {
      return false;
    }
    if (!isAnswering) {
      isTried = true;
      triedNs = nowNs;
    }
    boolean isSent = port.queryObserver(sessionId, number, atLeast, wanted, buffer, length);
    isAnswering &= isSent;
    return isAnswering;
  }

  /** Handles an answer to a query from a node or the observer. The answer may be a duplicate. */
  void onAnswer(int nodeId, long nowNs) {
    isAnswering |= nodeId == observerId && nowNs - triedNs < timeoutNs;
  }
}
