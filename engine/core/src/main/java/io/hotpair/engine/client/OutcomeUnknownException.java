package io.hotpair.engine.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operation may have been applied, or may still be. Submitting it again can apply it twice:
 * wait for its {@link #outcome} instead.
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

  /**
   * The number with which the operation was sent.
   *
   * @return its client sequence.
   */
  public long clientSequence() {
    return clientSequence;
  }

  /**
   * Waits for the operation's outcome, without a timeout. The future completes as the original one
   * would have. It fails with an {@code OutcomeUnknownException} only if this client can no longer
   * find out: its anonymous session was lost, or the client has stopped.
   *
   * @return a new future on each call.
   */
  public CompletableFuture<Response> outcome() {
    return outcome == null ? CompletableFuture.failedFuture(this) : outcome.get();
  }
}
