package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.Deliveries;
import io.hotpair.engine.internal.client.Deliveries.Kind;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.session.NamedSession;
import org.agrona.DirectBuffer;

/**
 * Passes answers to the application's listener. If the listener throws, queues the answers for
 * redelivery.
 */
final class RedeliveredAnswers implements SessionListener {
  private final AnswerListener listener;
  private final Deliveries deliveries;

  RedeliveredAnswers(AnswerListener listener, Deliveries deliveries) {
    this.listener = listener;
    this.deliveries = deliveries;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    if (deliveries.isClear()) {
      try {
        listener.onAnswer(clientSequence, sequence, nodeId, buffer, offset, length);
        return;
      } catch (Throwable e) {
        deliveries.onFailure(e);
      }
    }
    DirectBuffer copy = Deliveries.copyOf(buffer, offset, length);
    deliveries.keep(
        Kind.ANSWER, () -> listener.onAnswer(clientSequence, sequence, nodeId, copy, 0, length));
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    deliverFailure(
        Kind.ANSWER, () -> listener.onNoAnswer(clientSequence, sequence, nodeId, reason));
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    deliverFailure(Kind.ANSWER, () -> listener.onSkipped(clientSequence, sequence, nodeId));
  }

  /** A listener that does not handle a request's failure throws it, and must not get it again. */
  private void deliverFailure(Kind kind, Runnable call) {
    deliveries.deliver(
        kind,
        () -> {
          try {
            call.run();
          } catch (RequestException e) {
            deliveries.onFailure(e);
          }
        });
  }

  @Override
  public void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    if (deliveries.isClear()) {
      try {
        listener.onQueryAnswer(query, sequence, nodeId, buffer, offset, length);
        return;
      } catch (Throwable e) {
        deliveries.onFailure(e);
      }
    }
    DirectBuffer copy = Deliveries.copyOf(buffer, offset, length);
    deliveries.keep(
        Kind.QUERY_ANSWER, () -> listener.onQueryAnswer(query, sequence, nodeId, copy, 0, length));
  }

  @Override
  public void onQueryAnswer(
      long query, long sequence, int nodeId, SessionListener.LastOutput last, DirectBuffer answer) {
    QueryPosition position =
        new QueryPosition(
            last.of().stream(),
            last.of().stream().isEmpty() ? last.of().owner() : ClientContext.NO_OWNER,
            last.number(),
            last.epoch(),
            last.clusterId());
    int length = answer.capacity();
    DirectBuffer copy = Deliveries.copyOf(answer, 0, length);
    deliveries.deliver(
        Kind.QUERY_ANSWER,
        () -> listener.onQueryAnswerIn(last.lossEpoch(), position, query, sequence, nodeId, copy));
  }

  @Override
  public void onQueryRefused(long query, String reason) {
    deliverFailure(Kind.QUERY_ANSWER, () -> listener.onQueryRefused(query, reason));
  }

  @Override
  public void onNameOpened(NamedSession session) {
    deliveries.deliver(Kind.SESSION, () -> listener.onNameOpened(session));
  }

  @Override
  public void onFenced(long lastApplied, String reason) {
    deliveries.deliver(Kind.END, () -> listener.onFenced(lastApplied, reason));
  }

  @Override
  public void onNameRefused(String reason) {
    deliveries.deliver(Kind.END, () -> listener.onNameRefused(reason));
  }

  @Override
  public void onNameReleased() {
    deliveries.deliver(Kind.END, listener::onNameReleased);
  }

  @Override
  public void onSessionLost(String reason) {
    deliveries.deliver(Kind.END, () -> listener.onSessionLost(reason));
  }
}
