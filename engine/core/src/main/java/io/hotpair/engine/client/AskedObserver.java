package io.hotpair.engine.client;

import io.hotpair.transport.IngressPublisher;
import io.hotpair.transport.SendResult;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The observer that answers this client's questions in place of the nodes, as long as it does so in
 * time. While it does not, the nodes are asked, and it beside them now and then. One thread.
 */
final class AskedObserver {
  private static final long TRIAL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final int observerId;
  private final IngressPublisher way;
  private final long patienceNs;
  private boolean isAnswering;
  private boolean isTried;
  private long triedNs;

  /** The patience is that after which a question is asked again. */
  AskedObserver(int observerId, IngressPublisher way, long patienceNs) {
    this.observerId = observerId;
    this.way = way;
    this.patienceNs = patienceNs;
  }

  /** Asks it, if it is to be asked; false if the nodes are. Again: nobody has answered in time. */
  boolean ask(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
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
    boolean isSent = way.query(sessionId, number, atLeast, true, buffer, length) == SendResult.SENT;
    isAnswering &= isSent;
    return isAnswering;
  }

  /** A node, or the observer, has answered a question, maybe not as the first. */
  void onAnswer(int nodeId, long nowNs) {
    isAnswering |= nodeId == observerId && nowNs - triedNs < patienceNs;
  }
}
