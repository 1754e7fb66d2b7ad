package io.hotpair.gateway;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.session.NameGate;
import io.hotpair.engine.session.SessionName;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The methods of {@link HotpairClient} that a connection uses. The test of the login rules
 * implements them without a network, so that a seed determines the order of all events.
 */
interface ClusterSession extends AutoCloseable {
  @FunctionalInterface
  interface Opener {
    ClusterSession open(SessionName name, NameGate gate, AnswerListener listener);
  }

  static Opener opener(ClientContext context) {
    return (name, gate, listener) ->
        new OfClient(
            HotpairClient.connect(
                context.sessionName(name).nameGate(gate).keepChecksums(true).listener(listener)));
  }

  int poll();

  long offer(DirectBuffer buffer, int offset, int length);

  /** Sends a query. The target matters only for a position. */
  long query(QueryKind kind, UserTarget target, DirectBuffer query);

  void cancelQuery(long number);

  long checksumOf(long clientSequence);

  long checksumOf(DirectBuffer buffer, int offset, int length);

  long maxIdleNs();

  boolean isClosedByService();

  @Nullable String standstill();

  long silenceNs();

  @Override
  void close();

  record OfClient(HotpairClient client) implements ClusterSession {
    @Override
    public int poll() {
      return client.poll();
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
      return client.offer(buffer, offset, length);
    }

    @Override
    public long checksumOf(long clientSequence) {
      return client.checksumOf(clientSequence);
    }

    @Override
    public long checksumOf(DirectBuffer buffer, int offset, int length) {
      return client.checksumOf(buffer, offset, length);
    }

    @Override
    public long query(QueryKind kind, UserTarget target, DirectBuffer query) {
      int length = query.capacity();
      return switch (kind) {
        case ORDINARY -> client.query(query, 0, length);
        case LINEARIZABLE -> client.queryLinearizable(query, 0, length);
        case FOR_FEED -> client.queryWithLossEpoch(target.value(), query, 0, length);
        case WITH_POSITION ->
            target.kind() == UserTarget.Kind.STREAM
                ? client.queryWithPosition(target.value(), query, 0, length)
                : client.queryWithPosition(Long.parseLong(target.value()), query, 0, length);
      };
    }

    @Override
    public void cancelQuery(long number) {
      client.cancelQuery(number);
    }

    @Override
    public long maxIdleNs() {
      return client.maxIdleNs();
    }

    @Override
    public boolean isClosedByService() {
      return client.isClosedByService();
    }

    @Override
    public long silenceNs() {
      return client.silenceNs();
    }

    @Override
    public @Nullable String standstill() {
      return client.standstill();
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
