package io.hotpair.engine.client;

import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.internal.client.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks an {@link AsyncClient}'s operations from submission to outcome. Only operations in {@link
 * #sent} can have been applied, so an operation's queue determines which outcome may be reported to
 * the caller (C1). Use this class only on the session's thread.
 */
final class OperationQueue {
  /** The value of the last applied client sequence when it is unknown. */
  static final long UNKNOWN = -1;

  /**
   * How long the primary may be silent before the client stops sending new operations. An operation
   * that is never sent times out as "not applied", which is far more useful to the caller than
   * "outcome unknown".
   */
  private static final long HOLD_BACK_AFTER_NS = TimeUnit.SECONDS.toNanos(2);

  private static final long RECORDER_BLOCKED_AFTER_NS = TimeUnit.SECONDS.toNanos(5);
  private static final String RECORDER_BLOCKED =
      NoticeCode.RECORDER_BLOCKED.message(
          "A SequenceRecorder has not returned for more than 5 seconds. No operations are being"
              + " sent. Check the store, and give its calls a timeout.");

  private final Completer completer;
  private final Executor recorders;
  private final Runnable wake;
  private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);

  /** Operations that may still be withdrawn. */
  private final Deque<Request> waiting = new ArrayDeque<>();

  /**
   * Operations that were sent in a lost session but not applied. They must be resent with the same
   * client sequences, because the caller has stored those numbers.
   */
  private final Deque<Request> toResend = new ArrayDeque<>();

  /** The operations in flight, oldest first. The session window limits their number. */
  private final Deque<Request> sent = new ArrayDeque<>();

  /** The client sequence of the first waiting operation. */
  private long next = 1;

  private long generation;

  /**
   * The current call of a {@link SequenceRecorder}, or null. The field stays set until the call's
   * result has been processed.
   */
  private Recording recording;

  /**
   * Whether the current call of {@link #send} has withdrawn an operation whose client sequence the
   * caller had already stored. That number is not reused until the next call, so that pending
   * outcome lookups can see that the operation was never sent.
   */
  private boolean isNumberFreed;

  /** A call of a recorder. The result is the exception that the recorder threw, or null. */
  private record Recording(
      Request operation,
      long clientSequence,
      long startedNs,
      CompletableFuture<Throwable> result) {}

  OperationQueue(Completer completer, Executor recorders, Runnable wake) {
    this.completer = completer;
    this.recorders = recorders;
    this.wake = wake;
  }

  void add(Request operation) {
    waiting.addLast(operation);
  }

  boolean isEmpty() {
    return waiting.isEmpty() && toResend.isEmpty() && sent.isEmpty();
  }

  /** Describes a blocked recorder, or returns null if there is none. */
  String problem(long nowNs) {
    boolean isRunning = recording != null && !recording.result.isDone();
    return isRunning && nowNs - recording.startedNs > RECORDER_BLOCKED_AFTER_NS
        ? RECORDER_BLOCKED
        : null;
  }

  boolean hasInFlight() {
    return !sent.isEmpty();
  }

  /** Returns whether an operation has this client sequence, or is about to be sent with it. */
  boolean isAssigned(long clientSequence) {
    Request first = waiting.peekFirst();
    boolean isNextTaken = recording != null || (first != null && first.clientSequence == next);
    return clientSequence < next || (clientSequence == next && isNextTaken);
  }

  /** Sends as many operations as the session accepts. Returns the amount of work done. */
  int send(Connection connection, long nowNs) {
    int count = 0;
    for (; !toResend.isEmpty(); count++) {
      if (!offer(toResend, toResend.getFirst().clientSequence, connection)) {
        return count;
      }
    }
    isNumberFreed = false;
    takeRecording();
    if (hasInFlight() && connection.silenceNs() >= HOLD_BACK_AFTER_NS) {
      return count;
    }
    while (recording == null
        && !isNumberFreed
        && !waiting.isEmpty()
        && advanceFirst(connection, nowNs)) {
      count++;
    }
    return isNumberFreed ? count + 1 : count;
  }

  /**
   * Advances the first waiting operation by one step: withdraws the operation, starts its recorder,
   * or sends it. Returns false if the connection cannot accept the operation now.
   */
  private boolean advanceFirst(Connection connection, long nowNs) {
    Request operation = waiting.getFirst();
    int maxLength = connection.config().maxOperationLength();
    if (operation.isAbandoned(nowNs)) {
      isNumberFreed = operation.clientSequence == next;
      waiting.removeFirst().fail(completer, timeout());
    } else if (operation.payload.length > maxLength) {
      String detail =
          "It has %s bytes, and the cluster's hotpair.operation.max.length is %s."
              .formatted(operation.payload.length, maxLength);
      waiting.removeFirst().fail(completer, new NotAppliedException(Reason.TOO_LONG, detail));
    } else if (operation.recorder != null && operation.clientSequence != next) {
      startRecording(operation, nowNs);
    } else if (offer(waiting, next, connection)) {
      next++;
    } else {
      return false;
    }
    return true;
  }

  private boolean offer(Deque<Request> from, long clientSequence, Connection connection) {
    payload.wrap(from.getFirst().payload);
    long given = connection.offer(payload);
    if (given < 0) {
      return false;
    }
    sent.addLast(from.removeFirst());
    sent.getLast().clientSequence = given;
    if (given != clientSequence) {
      throw new IllegalStateException(
          "invariant: operation " + clientSequence + " was sent as " + given);
    }
    return true;
  }

  private void startRecording(Request operation, long nowNs) {
    Recording started = new Recording(operation, next, nowNs, new CompletableFuture<>());
    long token = generation;
    recording = started;
    recorders.execute(() -> {
      try {
        operation.recorder.record(token, started.clientSequence);
        started.result.complete(null);
      } catch (Throwable e) {
        started.result.complete(e);
      }
      wake.run();
    });
  }

  private void takeRecording() {
    if (recording == null || !recording.result.isDone()) {
      return;
    }
    Throwable failure = recording.result.join();
    if (failure == null) {
      recording.operation.clientSequence = recording.clientSequence;
    } else if (waiting.remove(recording.operation)) { // else it has timed out meanwhile
      String detail = "The SequenceRecorder threw " + failure;
      recording.operation.fail(
          completer, new NotAppliedException(Reason.NOT_RECORDED, detail, failure));
    }
    isNumberFreed = !recording.operation.equals(waiting.peekFirst());
    recording = null;
  }

  /**
   * Handles a response. Responses arrive in order. A response to an earlier process's operation
   * matches nothing and is ignored.
   */
  void onResponse(Response response) {
    if (isOldest(response.clientSequence())) {
      sent.removeFirst().succeed(completer, response);
    }
  }

  void onResponseGone(long clientSequence, String reason) {
    if (isOldest(clientSequence)) {
      sent.removeFirst().fail(completer, new ResponseUnavailableException(clientSequence, reason));
    }
  }

  void onSkipped(long clientSequence) {
    if (isOldest(clientSequence)) {
      sent.removeFirst().fail(completer, NotAppliedException.skipped(clientSequence));
    }
  }

  private boolean isOldest(long clientSequence) {
    return !sent.isEmpty() && sent.getFirst().clientSequence == clientSequence;
  }

  /**
   * Fails all operations in flight with an {@link OutcomeUnknownException}, because the outcomes of
   * a lost anonymous session cannot be recovered.
   */
  void onAnonymousSessionLost(String detail) {
    settleSent(UNKNOWN, Reason.CLOSED, detail);
    next = 1;
  }

  /**
   * Handles the opening of a named session. Operations after {@code lastApplied} were not applied.
   * Operations before {@code firstResponse} were applied, but their responses will not arrive.
   */
  void onNameOpened(long newGeneration, long lastApplied, long firstResponse) {
    generation = newGeneration;
    while (!sent.isEmpty() && sent.getLast().clientSequence > lastApplied) {
      toResend.addFirst(sent.removeLast());
    }
    while (!sent.isEmpty() && sent.getFirst().clientSequence < firstResponse) {
      onResponseGone(sent.getFirst().clientSequence, "the nodes no longer cache it");
    }
    // An operation without a recorded number goes back to the waiting queue, where it can still
    // time out unsent.
    while (!toResend.isEmpty() && toResend.getLast().recorder == null) {
      waiting.addFirst(toResend.removeLast());
    }
    next = (toResend.isEmpty() ? lastApplied : toResend.getLast().clientSequence) + 1;
  }

  void expire(Deadlines deadlines) {
    deadlines.removeDue(waiting, late -> late.fail(completer, timeout()));
    sent.stream().filter(deadlines::isDue).forEach(late -> late.timeOutInFlight(completer));
    toResend.stream().filter(deadlines::isDue).forEach(late -> late.timeOutInFlight(completer));
  }

  /**
   * Fails all operations, because the client is stopping.
   *
   * @param lastApplied the client sequence of the last applied operation, or {@link #UNKNOWN}.
   */
  void failAll(long lastApplied, Reason reason, String detail) {
    settleSent(lastApplied, reason, detail);
    toResend.addAll(waiting);
    toResend.forEach(unsent -> unsent.fail(completer, new NotAppliedException(reason, detail)));
    toResend.clear();
    waiting.clear();
  }

  private void settleSent(long lastApplied, Reason reason, String detail) {
    while (!sent.isEmpty()) {
      Request operation = sent.removeFirst();
      long number = operation.clientSequence;
      // The next holder of the name has the response to a request id, so the caller should retry.
      if (lastApplied == UNKNOWN || operation.id != null) {
        operation.fail(completer, new OutcomeUnknownException(number, detail, null));
      } else if (number <= lastApplied) {
        operation.fail(completer, new ResponseUnavailableException(number, detail));
      } else {
        operation.fail(completer, new NotAppliedException(reason, detail));
      }
    }
  }

  static NotAppliedException timeout() {
    return new NotAppliedException(
        Reason.TIMEOUT, "It timed out in the client's queue. The client's status() may tell why.");
  }
}
