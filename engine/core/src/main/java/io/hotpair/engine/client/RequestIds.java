package io.hotpair.engine.client;

import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.internal.client.Completer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Admits one operation for each request id, and gives a repeated id that operation's outcome.
 *
 * <p>The ids of earlier processes come from the name's cached responses. Those processes are
 * fenced, so a recent id that is missing there was not applied and never will be (C2). Use this
 * class only on the session's thread.
 */
final class RequestIds {
  static final int MAX_LENGTH = 256;

  /** Ids are small, so they are kept for longer than the default window keeps responses. */
  static final int MIN_REMEMBERED = 1 << 16;

  private final Completer completer;
  private final OperationQueue operations;
  private final SessionHistory history;

  /** The client sequences of applied ids, oldest first. */
  private final Map<String, Long> applied = new LinkedHashMap<>();

  /** The ids whose operations are queued or in flight. */
  private final Set<String> unsettled = new HashSet<>();

  /** Requests that are new, or wait for the inherited ids or for an operation with their id. */
  private final List<Request> waiting = new ArrayList<>();

  /** The ids that earlier processes have applied. Null once they are in {@link #applied}. */
  private CompletableFuture<Map<String, Long>> inherited;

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

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Answers or admits the waiting requests, as far as that is possible now. */
  void resolve(int window) {
    if (inherited != null && inherited.isDone()) {
      applied.putAll(inherited.join());
      inherited = null;
    }
    if (inherited == null && hasChanged) {
      hasChanged = false;
      waiting.removeIf(this::tryResolve);
      while (applied.size() > Math.max(window, MIN_REMEMBERED)) {
        applied.remove(applied.keySet().iterator().next());
      }
    }
  }

  private boolean tryResolve(Request request) {
    Long clientSequence = applied.get(request.id);
    if (clientSequence != null) {
      history.answer(request, clientSequence);
    } else if (unsettled.add(request.id)) {
      request.onSettled = isApplied -> onSettled(request, isApplied);
      operations.add(request);
    } else {
      return false;
    }
    return true;
  }

  /** A named session reports a final "unknown" only when it stops, so no repeat follows one. */
  private void onSettled(Request request, boolean isApplied) {
    unsettled.remove(request.id);
    if (isApplied) {
      applied.put(request.id, request.clientSequence);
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
