package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.session.NameGate;
import io.hotpair.engine.session.SessionName;

/**
 * The application's choices for a session.
 *
 * @param name the durable name, or null for an anonymous session.
 * @param gate decides whether to open a name that exists, or is null.
 * @param keepsChecksums whether to know the checksums of the name's latest operations.
 * @param observerId the observer that answers queries, or {@link #NO_OBSERVER}.
 * @param isOneAnswerEnough whether to acknowledge answers, so that a second node need not send
 *     them.
 * @param timeoutNs how long to wait for an answer before the session counts as lost.
 */
public record SessionOptions(
    SessionName name,
    NameGate gate,
    boolean keepsChecksums,
    int observerId,
    boolean isOneAnswerEnough,
    long timeoutNs,
    ClientTimings timings,
    Capacities capacities) {
  public static final int NO_OBSERVER = -1;

  /** Creates options with the capacities of production. */
  public SessionOptions(
      SessionName name,
      NameGate gate,
      boolean keepsChecksums,
      int observerId,
      boolean isOneAnswerEnough,
      long timeoutNs,
      ClientTimings timings) {
    this(
        name,
        gate,
        keepsChecksums,
        observerId,
        isOneAnswerEnough,
        timeoutNs,
        timings,
        Capacities.PRODUCTION);
  }
}
