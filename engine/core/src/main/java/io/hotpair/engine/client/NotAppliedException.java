package io.hotpair.engine.client;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a request had no effect on any node, and never will. A retry cannot apply the
 * request twice.
 */
public final class NotAppliedException extends RequestException {
  private static final long serialVersionUID = 1;

  /** Why a request was not applied. */
  public enum Reason {
    /** The timeout passed before the operation was sent, or before the query was answered. */
    TIMEOUT,
    /** The client has too many pending requests, or too many blocked continuations. */
    QUEUE_FULL,
    /** The request exceeds the cluster's {@code hotpair.operation.max.length}. */
    TOO_LONG,
    /** The {@link SequenceRecorder} threw an exception, which is available as the cause. */
    NOT_RECORDED,
    /** {@link AsyncClient#outcome} found that the operation never reached the cluster. */
    NOT_SENT,
    /** The service refused the query, or threw an exception. */
    REFUSED,
    /** Another process has taken over the session name. */
    FENCED,
    /** The client is closed or has failed. */
    CLOSED,
    /**
     * An operator has skipped the operation, because it made the service throw. The same operation
     * would stop the cluster again.
     */
    SKIPPED
  }

  private final Reason reason;

  NotAppliedException(Reason reason, String detail) {
    this(reason, detail, null);
  }

  NotAppliedException(Reason reason, String detail, @Nullable Throwable cause) {
    super("The request was not applied (" + reason + "). " + detail, cause);
    this.reason = reason;
  }

  static NotAppliedException skipped(long clientSequence) {
    return new NotAppliedException(
        Reason.SKIPPED,
        "An operator has skipped operation "
            + clientSequence
            + ", because it made the service throw. Do not repeat it.");
  }

  /** Returns the reason why the request was not applied. */
  public Reason reason() {
    return reason;
  }
}
