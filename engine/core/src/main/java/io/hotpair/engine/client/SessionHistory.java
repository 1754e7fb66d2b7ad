package io.hotpair.engine.client;

import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.session.NamedSession;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Tracks which operations a named session has applied, caches the latest responses, and resolves
 * {@link AsyncClient#outcome} calls. Use this class only on the session's thread.
 */
final class SessionHistory {
  private static final long MAX_CACHED_BYTES = 16 << 20;

  private final Completer completer;
  private final Function<Request, CompletableFuture<Response>> lookUpAgain;
  private final Map<Long, Response> cached = new LinkedHashMap<>();
  private final List<Request> lookups = new ArrayList<>();

  /** Each skip has stopped the cluster until an operator acted, so there are few. */
  private final Set<Long> skipped = new HashSet<>();

  private long cachedBytes;
  private long settled;
  private long lastForgotten;

  /** Earlier generations numbered their operations independently of the current ones. */
  private long firstGeneration;

  /** This process's first and latest sessions. Both are null until the name is open. */
  private NamedSession first;

  private NamedSession latest;

  /**
   * The results of earlier processes that used this session name. Null until their cached responses
   * have arrived.
   */
  private SessionInfo inherited;

  /** {@code lookUpAgain} repeats a lookup without a timeout. Any thread may call that function. */
  SessionHistory(Completer completer, Function<Request, CompletableFuture<Response>> lookUpAgain) {
    this.completer = completer;
    this.lookUpAgain = lookUpAgain;
  }

  /**
   * Returns the client sequence up to which all operations were applied and no more responses are
   * expected.
   */
  long settled() {
    return settled;
  }

  NamedSession latest() {
    return latest;
  }

  SessionInfo inherited() {
    return inherited;
  }

  void onNameOpened(NamedSession session, long createdWith) {
    firstGeneration = createdWith;
    if (first == null) {
      first = session;
    }
    latest = session;
    onSettled(session.firstRedelivered() - 1);
  }

  void onSettled(long clientSequence) {
    settled = Math.max(settled, clientSequence);
    if (inherited == null && settled >= first.lastApplied()) {
      List<Response> responses = List.copyOf(cached.values());
      inherited = new SessionInfo(first.generation(), first.lastApplied(), responses);
      lastForgotten = first.lastApplied();
      while (cached.containsKey(lastForgotten)) {
        lastForgotten--;
      }
    }
  }

  void onResponse(Response response, int maxCached) {
    cached.put(response.clientSequence(), response);
    cachedBytes += response.length();
    while (cached.size() > maxCached || cachedBytes > MAX_CACHED_BYTES) {
      cachedBytes -= cached.remove(cached.keySet().iterator().next()).length();
    }
    onSettled(response.clientSequence());
  }

  void onSkipped(long clientSequence) {
    skipped.add(clientSequence);
    onSettled(clientSequence);
  }

  /**
   * Returns the last operation of an earlier process that was applied or skipped, and whose
   * response is not {@link #inherited}, or 0.
   */
  long lastForgotten() {
    return lastForgotten;
  }

  void add(Request lookup) {
    lookups.add(lookup);
  }

  boolean hasLookups() {
    return !lookups.isEmpty();
  }

  /**
   * Completes each outcome lookup whose result is now known: its operation was either applied or
   * never sent.
   */
  void resolve(LongPredicate isAssigned) {
    if (latest != null) {
      lookups.removeIf(lookup -> tryResolve(lookup, isAssigned));
    }
  }

  private boolean tryResolve(Request lookup, LongPredicate isAssigned) {
    long number = lookup.clientSequence;
    boolean isOfEarlierProcess = lookup.generation < first.generation();
    if (lookup.generation > latest.generation()) {
      String detail = "It belongs to a later holder of this session name. Ask that process.";
      lookup.fail(completer, new OutcomeUnknownException(number, detail, null));
    } else if (lookup.generation < firstGeneration) {
      String detail = "The session name was released or lost since. Query the service.";
      lookup.fail(completer, new OutcomeUnknownException(number, detail, null));
    } else if (isOfEarlierProcess ? number > first.lastApplied() : !isAssigned.test(number)) {
      String detail = "Operation " + number + " did not reach the cluster.";
      lookup.fail(completer, new NotAppliedException(Reason.NOT_SENT, detail));
    } else if (number <= settled) {
      answer(lookup, number);
    } else {
      return false;
    }
    return true;
  }

  /** Completes a request with the response to an operation that was applied. */
  void answer(Request request, long number) {
    if (cached.containsKey(number)) {
      request.succeed(completer, cached.get(number));
    } else if (skipped.contains(number)) {
      request.fail(completer, NotAppliedException.skipped(number));
    } else {
      request.fail(completer, new ResponseUnavailableException(number, "it is no longer cached"));
    }
  }

  void expire(Deadlines deadlines) {
    deadlines.removeDue(lookups, this::timeOut);
  }

  private void timeOut(Request lookup) {
    String detail = "The lookup timed out. Wait for outcome().";
    lookup.fail(
        completer,
        new OutcomeUnknownException(
            lookup.clientSequence, detail, () -> lookUpAgain.apply(lookup)));
  }

  /**
   * Completes all outcome lookups, because the client is stopping. A lookup whose result is not
   * known yet fails with an {@link OutcomeUnknownException}.
   */
  void failAll(String detail) {
    resolve(number -> true);
    for (Request lookup : lookups) {
      lookup.fail(completer, new OutcomeUnknownException(lookup.clientSequence, detail, null));
    }
    lookups.clear();
  }
}
