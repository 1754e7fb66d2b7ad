package io.hotpair.gateway;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a subscriber's queries in an anonymous session, which opens at the first permitted query.
 * An unused session is closed, because it would take a trader's place under the cluster's limit.
 * The loss of that session does not disturb the subscription.
 */
final class SubscriberQueries implements QueryRelay.Listener, AutoCloseable {
  private final ClientContext context;
  private final QueryRelay queries;
  private final Supplier<ClusterSession> opener = this::open;
  private @Nullable ClusterSession session;

  /** Why the session has ended, until the queries that relied on it are refused. */
  private @Nullable String loss;

  SubscriberQueries(ClientContext context, QueryRelay queries) {
    this.context = context;
    this.queries = queries;
  }

  @Override
  public QueryRelay queries() {
    return queries;
  }

  boolean submit(long id, QueryKind kind, DirectBuffer query) throws RefusedException {
    return queries.submit(id, kind, query, opener);
  }

  private ClusterSession open() {
    if (loss != null) {
      throw new IllegalStateException(loss);
    }
    if (session == null) {
      session = new ClusterSession.OfClient(HotpairClient.connect(context.listener(this)));
    }
    return session;
  }

  /** Returns the amount of work done. May throw {@link Downstream.NoRoomException}. */
  int poll() {
    if (session == null) {
      return 0;
    }
    int work = session.poll();
    queries.expire(session);
    // A waiting query must be refused first, or it would open one refused session after another.
    if ((loss != null || queries.isUnused()) && !queries.isWaiting()) {
      close();
    }
    return work;
  }

  long maxIdleNs() {
    return session == null ? Long.MAX_VALUE : session.maxIdleNs();
  }

  @Override
  public void onSessionLost(String reason) {
    String text = "the gateway has no session for the query. Ask again. Cause: " + reason;
    queries.refuseAll(text);
    loss = text;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    throw new IllegalStateException("a subscriber's session sends no operations");
  }

  @Override
  public void close() {
    CloseHelper.quietClose(session);
    session = null;
    loss = null;
  }
}
