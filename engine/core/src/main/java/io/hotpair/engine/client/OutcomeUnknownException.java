package io.hotpair.engine.client;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signals that an operation may have been applied, or may be applied later. Submitting the
 * operation again can apply it twice. Wait for its {@link #outcome} instead, or repeat {@link
 * AsyncClient#submitOnce} with the same request id.
 */
public final class OutcomeUnknownException extends RequestException {
  private static final long serialVersionUID = 1;

  private final long clientSequence;
  private final boolean isForgotten;

  /** Null if this client will never learn the outcome. */
  private final transient @Nullable Supplier<CompletableFuture<Response>> outcome;

  OutcomeUnknownException(
      long clientSequence, String detail, @Nullable Supplier<CompletableFuture<Response>> outcome) {
    super(
        "Operation " + clientSequence + " may or may not be applied. Do not repeat it. " + detail,
        null);
    this.clientSequence = clientSequence;
    this.outcome = outcome;
    isForgotten = false;
  }

  /** Describes a request id whose latest attempt has failed. */
  OutcomeUnknownException(String requestId, RequestException attempt) {
    super(
        "Request '" + requestId + "' may or may not be applied. Repeat it with the same id.",
        attempt);
    clientSequence = attempt instanceof OutcomeUnknownException sent ? sent.clientSequence : 0;
    outcome = attempt instanceof OutcomeUnknownException sent ? sent.outcome : null;
    isForgotten = false;
  }

  private OutcomeUnknownException(String message) {
    super(message, null);
    clientSequence = 0;
    outcome = null;
    isForgotten = true;
  }

  static OutcomeUnknownException forgotten(String requestId, Instant upTo) {
    return new OutcomeUnknownException(
        "Request '%s' was not sent, because it may have been applied and forgotten. Only ids whose first attempt is after %s are all known. Query the service. For a new request, pass the time of its first attempt to submitOnce."
            .formatted(requestId, upTo));
  }

  /**
   * Returns whether {@link AsyncClient#submitOnce} got an id that is too old to be recognized.
   * Repeating the call does not help. Only the service's state shows whether it was applied.
   */
  public boolean isForgotten() {
    return isForgotten;
  }

  /** Returns the client sequence with which the operation was sent, or 0 if it was not sent. */
  public long clientSequence() {
    return clientSequence;
  }

  /**
   * Returns a future for the operation's eventual outcome. The future has no timeout, and otherwise
   * completes like the future from {@code submit}. It fails with an {@code OutcomeUnknownException}
   * only if this client can no longer find out the outcome. That happens when an anonymous session
   * is lost, the client stops, or this client has not sent the operation.
   *
   * @return a new future on each call.
   */
  public CompletableFuture<Response> outcome() {
    return outcome == null ? CompletableFuture.failedFuture(this) : outcome.get();
  }
}
