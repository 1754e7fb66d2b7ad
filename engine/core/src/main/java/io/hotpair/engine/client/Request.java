package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.kernel.client.QueryMode;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One call of an {@link AsyncClient}. Once queued, it belongs to the session's thread. */
final class Request {
  enum Kind {
    OPERATION,
    IDENTIFIED_OPERATION,
    QUERY,
    LOOKUP
  }

  final Kind kind;
  final byte[] payload;
  final long deadlineNs;
  final CompletableFuture<Response> future = new CompletableFuture<>();

  /** Null unless this is a query. */
  QueryMode mode;

  /** Null unless the caller stores the client sequence. */
  SequenceRecorder recorder;

  /** Null unless the operation is identified by a request id. */
  String id;

  /** When any process first submitted the id, or {@link Instant#MIN} if that is unknown. */
  Instant firstAttempt;

  /** Is told whether the operation is known to be applied, when this client is done with it. */
  Consumer<Boolean> onSettled = isApplied -> {};

  /**
   * The client sequence that was recorded or sent, or that is being looked up. It is 0 before that.
   */
  long clientSequence;

  /**
   * For an outcome lookup, the generation of the named session in which the client sequence was
   * assigned.
   */
  long generation;

  /**
   * The future for the eventual outcome of an operation that timed out in flight. Null until such a
   * timeout, which completes {@link #future}.
   */
  private CompletableFuture<Response> lateOutcome;

  Request(Kind kind, byte[] payload, long deadlineNs) {
    this.kind = kind;
    this.payload = payload;
    this.deadlineNs = deadlineNs;
  }

  boolean isExpired(long nowNs) {
    return nowNs - deadlineNs >= 0;
  }

  /**
   * Returns whether the caller has stopped waiting, because it cancelled the future or the request
   * timed out.
   */
  boolean isAbandoned(long nowNs) {
    return isExpired(nowNs) || future.isDone();
  }

  void succeed(Completer completer, Response response) {
    settle(completer, response, null);
  }

  void fail(Completer completer, RequestException failure) {
    settle(completer, null, failure);
  }

  private void settle(Completer completer, Response response, RequestException failure) {
    // A skipped operation has used its client sequence too, and a repeat would stop the cluster
    // again.
    onSettled.accept(
        failure == null
            || failure instanceof ResponseUnavailableException
            || (failure instanceof NotAppliedException unapplied
                && unapplied.reason() == NotAppliedException.Reason.SKIPPED));
    if (lateOutcome == null) {
      completer.completeAdmitted(future, response, reported(failure));
    } else {
      completer.complete(lateOutcome, response, reported(failure));
    }
  }

  /**
   * Returns a failure as the caller must see it. That one attempt was not applied proves nothing
   * about a request id, because another process may have applied it (C1).
   */
  RequestException reported(RequestException failure) {
    boolean isInconclusive =
        (failure instanceof OutcomeUnknownException unknown && !unknown.isForgotten())
            || (failure instanceof NotAppliedException unsent
                && unsent.reason() != NotAppliedException.Reason.TOO_LONG
                && unsent.reason() != NotAppliedException.Reason.SKIPPED);
    return id != null && isInconclusive ? new OutcomeUnknownException(id, failure) : failure;
  }

  /**
   * Handles the timeout of an operation in flight, by failing its future with an {@link
   * OutcomeUnknownException}. The operation stays in flight, and the exception's own future
   * receives the eventual outcome. Repeated calls do nothing.
   */
  void timeOutInFlight(Completer completer) {
    if (lateOutcome == null) {
      CompletableFuture<Response> outcome = new CompletableFuture<>();
      String detail = "No response came in time. Wait for outcome().";
      RequestException unknown = new OutcomeUnknownException(clientSequence, detail, outcome::copy);
      completer.completeAdmitted(future, null, reported(unknown));
      lateOutcome = outcome;
    }
  }
}
