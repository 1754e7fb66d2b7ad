package io.hotpair.engine.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Signals that an operation may have been applied, or may be applied later. Submitting the
 * operation again can apply it twice. Wait for its {@link #outcome} instead.
 */
@NullMarked
public final class OutcomeUnknownException extends RequestException {
  private static final long serialVersionUID = 1;

  private final long clientSequence;

  /** Null if this client will never learn the outcome. */
  private final transient @Nullable Supplier<CompletableFuture<Response>> outcome;

  OutcomeUnknownException(
      long clientSequence, String detail, @Nullable Supplier<CompletableFuture<Response>> outcome) {
    super(
        "Operation " + clientSequence + " may or may not be applied. Do not repeat it. " + detail,
        null);
    this.clientSequence = clientSequence;
    this.outcome = outcome;
  }

  /** Returns the client sequence with which the operation was sent. */
  public long clientSequence() {
    return clientSequence;
  }

  /**
   * Returns a future for the operation's eventual outcome. The future has no timeout, and otherwise
   * completes like the future from {@code submit}. It fails with an {@code OutcomeUnknownException}
   * only if this client can no longer find out the outcome. That happens when an anonymous session
   * is lost, or the client stops.
   *
   * @return a new future on each call.
   */
  public CompletableFuture<Response> outcome() {
    return outcome == null ? CompletableFuture.failedFuture(this) : outcome.get();
  }
}
