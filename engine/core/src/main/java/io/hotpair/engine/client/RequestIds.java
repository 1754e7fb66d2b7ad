package io.hotpair.engine.client;

import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.internal.client.Completer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Admits one operation for each request id, and gives a repeated id that operation's outcome.
 *
 * <p>The ids of earlier processes come from the name's cached responses. Those processes are
 * fenced, so a recent id that is missing there was not applied and never will be (C2). An id that
 * is old enough to have been forgotten fails as unknown. Use this class only on the session's
 * thread.
 */
final class RequestIds {
  static final int MAX_LENGTH = 256;

  /** Ids are small, so they are kept for longer than the default window keeps responses. */
  static final int MIN_REMEMBERED = 1 << 16;

  /** How far the clock that dates a first attempt may be ahead of this one, or the cluster's. */
  static final Duration CLOCK_TOLERANCE = Duration.ofMillis(100);

  private record Applied(long clientSequence, Instant firstAttempt) {}

  private final Completer completer;
  private final OperationQueue operations;
  private final SessionHistory history;

  /** The applied ids, oldest first. */
  private final SequencedMap<String, Applied> applied = new LinkedHashMap<>();

  /** The ids whose operations are queued or in flight. */
  private final Set<String> unsettled = new HashSet<>();

  /** Requests that are new, or wait for the inherited ids or for an operation with their id. */
  private final List<Request> waiting = new ArrayList<>();

  /** The ids that earlier processes have applied. Null once they are in {@link #applied}. */
  private CompletableFuture<Map<String, Long>> inherited;

  /** The latest first attempt that a forgotten id may have had, or null if none is forgotten. */
  private @Nullable Instant forgottenUpTo;

  private boolean hasChanged;

  RequestIds(
      Completer completer,
      OperationQueue operations,
      SessionHistory history,
      CompletableFuture<Map<String, Long>> inherited) {
    this.completer = completer;
    this.operations = operations;
    this.history = history;
    this.inherited = inherited;
  }

  void add(Request request) {
    waiting.add(request);
    hasChanged = true;
  }

  /** Notes that earlier processes have applied unknown ids, until this replicated time. */
  void onInherited(Instant lastForgotten) {
    forget(lastForgotten.plus(CLOCK_TOLERANCE));
  }

  private void forget(Instant firstAttempt) {
    if (forgottenUpTo == null || firstAttempt.isAfter(forgottenUpTo)) {
      forgottenUpTo = firstAttempt;
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Answers or admits the waiting requests, as far as that is possible now. */
  void resolve(int window) {
    if (inherited != null && inherited.isDone()) {
      Instant latest = latestAttempt();
      inherited.join().forEach((id, number) -> applied.put(id, new Applied(number, latest)));
      inherited = null;
    }
    if (inherited == null && hasChanged) {
      hasChanged = false;
      waiting.removeIf(this::tryResolve);
      while (applied.size() > Math.max(window, MIN_REMEMBERED)) {
        forget(applied.pollFirstEntry().getValue().firstAttempt());
      }
    }
  }

  /** Returns the latest first attempt that a request from the past can state. */
  static Instant latestAttempt() {
    return Instant.now().plus(CLOCK_TOLERANCE);
  }

  private boolean tryResolve(Request request) {
    Applied earlier = applied.get(request.id);
    if (earlier != null) {
      history.answer(request, earlier.clientSequence());
    } else if (unsettled.contains(request.id)) {
      return false;
    } else if (forgottenUpTo != null && !request.firstAttempt.isAfter(forgottenUpTo)) {
      request.fail(completer, OutcomeUnknownException.forgotten(request.id, forgottenUpTo));
    } else {
      unsettled.add(request.id);
      request.onSettled = isSequenced -> onSettled(request, isSequenced);
      operations.add(request);
    }
    return true;
  }

  /** A named session reports a final "unknown" only when it stops, so no repeat follows one. */
  private void onSettled(Request request, boolean isSequenced) {
    unsettled.remove(request.id);
    if (isSequenced) {
      boolean isDated = !request.firstAttempt.equals(Instant.MIN);
      applied.put(
          request.id,
          new Applied(request.clientSequence, isDated ? request.firstAttempt : latestAttempt()));
    }
    hasChanged = true;
  }

  void expire(Deadlines deadlines) {
    deadlines.removeDue(waiting, late -> late.fail(completer, OperationQueue.timeout()));
  }

  void failAll(Reason reason, String detail) {
    waiting.forEach(request -> request.fail(completer, new NotAppliedException(reason, detail)));
    waiting.clear();
  }
}
