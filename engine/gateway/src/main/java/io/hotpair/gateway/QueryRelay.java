package io.hotpair.gateway;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.QueryPosition;
import io.hotpair.gateway.access.FeedSession;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes one connection's queries to a session, and gives each exactly one response. Used on the
 * gateway's thread. Except for {@link #submit}, a method that responds may throw {@link
 * Downstream.NoRoomException}, and can then be repeated.
 */
final class QueryRelay {
  /** Bounds the answers that wait on the heap for a slow reader. */
  static final int MAX_UNANSWERED = 16;

  /** A query that hangs the service must not be resent to each node that restarts. */
  static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  private static final String FORBIDDEN =
      "QUERY_FORBIDDEN: This user is not listed in hotpair.gateway.query.users.";
  private static final String NO_TARGET =
      "QUERY_FORBIDDEN: For a position, this user needs an entry like alice=owner:1 in hotpair.gateway.query.users.";
  private static final String NO_STREAM =
      "QUERY_FORBIDDEN: For a feed's position, this user's target must be a public stream.";
  private static final String NO_SESSION =
      "the node has not named its history yet. Query again in a second";
  private static final String TIMED_OUT =
      "QUERY_TIMEOUT: No node has answered within 10 s. Ask again later.";

  private final Supplier<@Nullable UserTarget> permission;
  private final Downstream downstream;
  private final NanoClock clock;

  // The unanswered queries, oldest first: the client's id, the session's number, and the deadline.
  private final LongArrayList ids = new LongArrayList(MAX_UNANSWERED, 0);
  private final LongArrayList numbers = new LongArrayList(MAX_UNANSWERED, 0);
  private final LongArrayList deadlinesNs = new LongArrayList(MAX_UNANSWERED, 0);

  /** The session's numbers of those queries that are for a feed. */
  private final LongArrayList forFeed = new LongArrayList(MAX_UNANSWERED, 0);

  /** Whether the last query is still waiting for the session to accept it. */
  private boolean isWaiting;

  private long deadlineNs;

  /** {@code permission} returns the current {@link GatewayConfig#queryTargetOf} of the user. */
  QueryRelay(Supplier<@Nullable UserTarget> permission, Downstream downstream, NanoClock clock) {
    this.permission = permission;
    this.downstream = downstream;
    this.clock = clock;
  }

  /**
   * Sends or refuses a query. Returns false if the same query must be submitted again later.
   *
   * @param session is called only for a permitted query. Its exceptions become refusals.
   */
  boolean submit(long id, QueryKind kind, DirectBuffer query, Supplier<ClusterSession> session)
      throws RefusedException {
    if (!downstream.isAccepted()) {
      throw new RefusedException(Ending.Code.PROTOCOL_ERROR, "Wait for A before you send I.");
    }
    if (ids.size() == MAX_UNANSWERED) {
      return false;
    }
    if (!isWaiting) {
      deadlineNs = clock.nanoTime() + TIMEOUT_NS;
    }
    try {
      isWaiting = !trySubmit(id, kind, query, session);
    } catch (Downstream.NoRoomException e) {
      isWaiting = true;
    }
    return !isWaiting;
  }

  private boolean trySubmit(
      long id, QueryKind kind, DirectBuffer query, Supplier<ClusterSession> session) {
    UserTarget target = permission.get();
    if (target == null) {
      refuse(id, FORBIDDEN);
    } else if (kind == QueryKind.WITH_POSITION && target.kind() == UserTarget.Kind.SESSION) {
      refuse(id, NO_TARGET);
    } else if (kind == QueryKind.FOR_FEED && target.kind() != UserTarget.Kind.STREAM) {
      refuse(id, NO_STREAM);
    } else if (clock.nanoTime() - deadlineNs > 0) {
      refuse(id, TIMED_OUT);
    } else {
      try {
        long number = session.get().query(kind, target, query);
        if (number < 0) {
          return false;
        }
        ids.addLong(id);
        numbers.addLong(number);
        deadlinesNs.addLong(deadlineNs);
        if (kind == QueryKind.FOR_FEED) {
          forFeed.addLong(number);
        }
      } catch (RuntimeException e) {
        // The query is too long, or a subscriber gets no session.
        refuse(id, refusal(String.valueOf(e.getMessage())));
      }
    }
    return true;
  }

  void onAnswer(
      long number, @Nullable QueryPosition last, DirectBuffer buffer, int offset, int length) {
    int index = numbers.indexOf(number);
    if (index >= 0) {
      downstream.sendQueryAnswer(ids.getLong(index), Downstream.OK, last, buffer, offset, length);
      remove(index);
    }
  }

  void onAnswerIn(long lossEpoch, long number, QueryPosition last, DirectBuffer answer) {
    if (!forFeed.containsLong(number)) {
      onAnswer(number, last, answer, 0, answer.capacity());
    } else if (lossEpoch == 0) {
      onRefused(number, NO_SESSION);
    } else {
      int index = numbers.indexOf(number);
      FeedSession session = new FeedSession(last.clusterId(), last.stream(), lossEpoch);
      downstream.sendFeedAnswer(ids.getLong(index), session, last.number() + 1, answer);
      remove(index);
    }
  }

  void onRefused(long number, String reason) {
    int index = numbers.indexOf(number);
    if (index >= 0) {
      refuse(ids.getLong(index), refusal(reason));
      remove(index);
    }
  }

  void refuseAll(String reason) {
    while (!isEmpty()) {
      onRefused(numbers.getLong(0), reason);
    }
  }

  /** Gives up the queries that have timed out. */
  void expire(ClusterSession session) {
    while (!isEmpty() && clock.nanoTime() - deadlinesNs.getLong(0) > 0) {
      session.cancelQuery(numbers.getLong(0));
      refuse(ids.getLong(0), TIMED_OUT);
      remove(0);
    }
  }

  boolean isEmpty() {
    return ids.isEmpty();
  }

  /** Returns whether the client has sent no query for as long as a query may take. */
  boolean isUnused() {
    return isEmpty() && clock.nanoTime() - deadlineNs > 0;
  }

  /** Returns whether a query waits for the session to open, or to have room. */
  boolean isWaiting() {
    return isWaiting;
  }

  private static String refusal(String reason) {
    return "QUERY_REFUSED: " + reason;
  }

  private void refuse(long id, String text) {
    DirectBuffer bytes = new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    downstream.sendQueryAnswer(id, Downstream.REFUSED, null, bytes, 0, bytes.capacity());
  }

  private void remove(int index) {
    ids.removeAt(index);
    forFeed.removeLong(numbers.removeAt(index));
    deadlinesNs.removeAt(index);
  }

  /** A session's listener that passes the responses to queries to a relay. */
  interface Listener extends AnswerListener {
    QueryRelay queries();

    @Override
    default void onQueryAnswer(
        long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
      queries().onAnswer(query, null, buffer, offset, length);
    }

    @Override
    default void onQueryAnswerAt(
        QueryPosition position,
        long query,
        long sequence,
        int nodeId,
        DirectBuffer buffer,
        int offset,
        int length) {
      queries().onAnswer(query, position, buffer, offset, length);
    }

    @Override
    default void onQueryAnswerIn(
        long lossEpoch,
        QueryPosition position,
        long query,
        long sequence,
        int nodeId,
        DirectBuffer answer) {
      queries().onAnswerIn(lossEpoch, query, position, answer);
    }

    @Override
    default void onQueryRefused(long query, String reason) {
      queries().onRefused(query, reason);
    }
  }
}
