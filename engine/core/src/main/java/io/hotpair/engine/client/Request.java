package io.hotpair.engine.client;

import java.util.concurrent.CompletableFuture;

/** One call of an {@link AsyncClient}. Once queued, it belongs to the session's thread. */
final class Request {
  enum Kind {
    OPERATION,
    QUERY,
    LINEARIZABLE_QUERY,
    LOOKUP
  }

  final Kind kind;
  final byte[] payload;
  final long deadlineNs;
  final CompletableFuture<Response> future = new CompletableFuture<>();

  /** Null unless the caller stores the client sequence. */
  SequenceRecorder recorder;

  /**
   * The client sequence that was recorded or sent, or that is being looked up. It is 0 before that.
   */
  long clientSequence;

  /** For a lookup, the generation that gave out the client sequence. */
  long generation;

  /**
   * Null until the operation times out in flight. It then receives the outcome instead of {@link
   * #future}.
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
    if (lateOutcome == null) {
      completer.completeAdmitted(future, response, failure);
    } else {
      completer.complete(lateOutcome, response, failure);
    }
  }

  /** Reports "unknown" once, for an operation that stays in flight and is settled later. */
  void timeOutInFlight(Completer completer) {
    if (lateOutcome == null) {
      CompletableFuture<Response> outcome = new CompletableFuture<>();
      String detail = "No response came in time. Wait for outcome().";
      fail(completer, new OutcomeUnknownException(clientSequence, detail, outcome::copy));
      lateOutcome = outcome;
    }
  }
}
