package io.hotpair.engine.client;

import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.internal.client.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks an {@link AsyncClient}'s queries. Queries change nothing, so a new session simply resends
 * them.
 */
final class QueryQueue {
  /** How often to look for futures that their callers have cancelled. */
  private static final long SCAN_INTERVAL_NS = 10_000_000;

  private final Completer completer;
  private final Deque<Request> waiting = new ArrayDeque<>();
  private final Map<Long, Request> sent = new HashMap<>();
  private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
  private long scannedNs;

  QueryQueue(Completer completer) {
    this.completer = completer;
  }

  void add(Request query) {
    waiting.addLast(query);
  }

  boolean isEmpty() {
    return waiting.isEmpty() && sent.isEmpty();
  }

  /** Sends as many queries as the session accepts, and returns their number. */
  int send(Connection connection, long nowNs) {
    if (!sent.isEmpty() && Math.abs(nowNs - scannedNs) >= SCAN_INTERVAL_NS) {
      scannedNs = nowNs;
      giveUp(query -> query.future.isDone(), connection);
    }
    int count = 0;
    while (!waiting.isEmpty() && trySend(waiting.getFirst(), connection, nowNs)) {
      waiting.removeFirst();
      count++;
    }
    return count;
  }

  private boolean trySend(Request query, Connection connection, long nowNs) {
    if (query.isAbandoned(nowNs)) {
      query.fail(completer, timeout());
      return true;
    }
    payload.wrap(query.payload);
    try {
      long number = connection.query(payload, query.mode);
      if (number > 0) {
        sent.put(number, query);
      }
      return number > 0;
    } catch (IllegalArgumentException e) {
      query.fail(completer, new NotAppliedException(Reason.TOO_LONG, e.getMessage()));
      return true;
    }
  }

  void onResponse(long number, Response response) {
    Request query = sent.remove(number);
    if (query != null) {
      query.succeed(completer, response);
    }
  }

  void onRefused(long number, String reason) {
    Request query = sent.remove(number);
    if (query != null) {
      query.fail(completer, new NotAppliedException(Reason.REFUSED, reason));
    }
  }

  void onSessionLost() {
    sent.values().forEach(waiting::addFirst);
    sent.clear();
  }

  /** The connection is null between two sessions, when no query counts as sent. */
  void expire(Deadlines deadlines, Connection connection) {
    deadlines.removeDue(waiting, late -> late.fail(completer, timeout()));
    giveUp(deadlines::isDue, connection);
  }

  /** A query that is resent although nobody waits for it could hang every node that restarts. */
  private void giveUp(Predicate<Request> isAbandoned, Connection connection) {
    sent.entrySet()
        .removeIf(query -> {
          boolean isGivenUp = isAbandoned.test(query.getValue());
          if (isGivenUp) {
            connection.cancelQuery(query.getKey());
            query.getValue().fail(completer, timeout());
          }
          return isGivenUp;
        });
  }

  void failAll(Reason reason, String detail) {
    onSessionLost();
    waiting.forEach(query -> query.fail(completer, new NotAppliedException(reason, detail)));
    waiting.clear();
  }

  private static NotAppliedException timeout() {
    return new NotAppliedException(Reason.TIMEOUT, "No node answered the query in time.");
  }
}
