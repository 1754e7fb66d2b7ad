package io.hotpair.engine.client;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.kernel.client.AnswerAckPolicy;
import io.hotpair.engine.kernel.state.Generations;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.journal.sbe.QueryEncoder;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.streams.ClientTransport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The operations and queries of one {@link ClientSession}. This class sends them, resends them and
 * handles their responses. Not thread-safe.
 */
final class SessionRequests {
  private record Sender(IngressPublisher ingress, long sessionId) implements Outbox.Sender {
    @Override
    public boolean send(long clientSequence, DirectBuffer buffer, int offset, int length) {
      return ingress.offer(sessionId, clientSequence, buffer, offset, length) == SendResult.SENT;
    }

    @Override
    public long position() {
      return ingress.position();
    }
  }

  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final ClientContext context;
  private final ClientTransport transport;
  private final AnswerListener listener;
  private final long sendAgainAfterNs;
  private final boolean isOneAnswerEnough;
  private final Queries queries;
  private Outbox outbox;
  private ObserverQueries observer;
  private AnswerAckPolicy answered = new AnswerAckPolicy(0);
  private long sessionId;
  private int maxOperationLength;
  private int firstNodeId;
  private long secondAnswers;

  /** The sequence number of the latest record whose effect this client has seen. */
  private long seen;

  /** The sequence number of the latest state from which a query was answered. */
  private long answeredFrom;

  SessionRequests(ClientContext context, ClientTransport transport, AnswerListener listener) {
    this.context = context;
    this.transport = transport;
    this.listener = listener;
    sendAgainAfterNs = context.sendAgainAfterNs;
    isOneAnswerEnough = context.settings.getLong(Setting.SECOND_ANSWER_US) > 0;
    queries = new Queries(sendAgainAfterNs, this::ask);
    outbox = newOutbox(1);
  }

  /** Prepares for requests, once the session's id and the cluster configuration are known. */
  void start(long sessionId, SessionConfig config) {
    this.sessionId = sessionId;
    maxOperationLength = config.maxOperationLength();
    outbox = newOutbox(config.window());
    answered = new AnswerAckPolicy(isOneAnswerEnough ? config.secondAnswerNs() : 0);
    observer = context.observer(transport, maxOperationLength);
  }

  /** Continues the numbering of the earlier sessions that had the same name. */
  void continueAfter(NamedSession session) {
    outbox.continueAfter(session.firstRedelivered(), session.lastApplied(), clock.nanoTime());
    if (Generations.isSequence(session.generation())) {
      onSeen(session.generation()); // builds with rules version 6 send no sequence with their reply
    }
  }

  /** Makes all later queries reflect a record, such as the one that opened the session's name. */
  void onSeen(long sequence) {
    seen = Math.max(seen, sequence);
  }

  private Outbox newOutbox(int window) {
    Sender sender = new Sender(transport.ingress(), sessionId);
    return new Outbox(window, transport.ingress().reach(), sendAgainAfterNs, sender, listener);
  }

  long offer(DirectBuffer buffer, int offset, int length, long nowNs) {
    if (length > maxOperationLength) {
      throw new IllegalArgumentException(
          "the operation has "
              + length
              + " bytes, but the cluster's hotpair.operation.max.length is "
              + maxOperationLength);
    }
    acknowledge(true, nowNs);
    return outbox.offer(buffer, offset, length, nowNs);
  }

  long query(DirectBuffer buffer, int offset, int length, boolean isSequenced) {
    int most = maxOperationLength - QueryEncoder.BLOCK_LENGTH;
    if (length > most) {
      throw new IllegalArgumentException(
          "the query has " + length + " bytes, but the maximum is " + most);
    }
    long number = queries.ask(buffer, offset, length, isSequenced, clock.nanoTime());
    return number == 0 ? HotpairClient.BACK_PRESSURED : number;
  }

  private void ask(
      long number, boolean isSequenced, boolean isAgain, DirectBuffer buffer, int length) {
    boolean isLeftToObserver =
        observer != null
            && !isSequenced
            && observer.ask(sessionId, number, seen, isAgain, buffer, length, clock.nanoTime());
    if (!isLeftToObserver) {
      long atLeast = isSequenced ? IngressHandler.SEQUENCED : seen;
      transport.ingress().query(sessionId, number, atLeast, isAgain, buffer, length);
    }
  }

  /** Acknowledges the answers received so far, so that a second node need not send them. */
  void acknowledge(boolean isOffering, long nowNs) {
    long upTo = outbox.answered();
    if (answered.isDue(upTo, isOffering, nowNs)
        && transport.ingress().answered(sessionId, upTo, firstNodeId) == SendResult.SENT) {
      answered.onAcknowledged(upTo, nowNs);
    }
  }

  void resendOperations(long nowNs) {
    outbox.onTime(nowNs);
  }

  void resendQueries(long nowNs) {
    queries.onTime(nowNs);
  }

  /** Handles the response to an operation, and returns whether it is the first response to it. */
  boolean onAnswer(
      int nodeId,
      boolean isRefused,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length,
      long nowNs) {
    seen = Math.max(seen, sequence);
    boolean isFirst =
        outbox.onAnswer(
            nodeId, clientSequence, sequence, payload, offset, length, isRefused, nowNs);
    if (isFirst) {
      firstNodeId = nodeId;
    } else {
      secondAnswers++;
    }
    return isFirst;
  }

  void onQueryAnswer(
      int nodeId,
      long number,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length,
      long nowNs) {
    if (observer != null) {
      observer.onAnswer(nodeId, nowNs);
    }
    // Two nodes answer a resent query, and one may answer from an older state than the other did.
    if (sequence >= answeredFrom && queries.onAnswer(number)) {
      answeredFrom = sequence;
      seen = Math.max(seen, sequence);
      listener.onQueryAnswer(number, sequence, nodeId, payload, offset, length);
    }
  }

  void onQueryRefused(long number, DirectBuffer payload, int offset, int length) {
    if (queries.onAnswer(number)) {
      String reason = payload.getStringWithoutLengthUtf8(offset, length);
      listener.onQueryRefused(number, reason);
    }
  }

  boolean hasOperationsInFlight() {
    return !outbox.isEmpty();
  }

  long operationsInFlight() {
    return outbox.size();
  }

  int queriesInFlight() {
    return queries.open();
  }

  long secondAnswers() {
    return secondAnswers;
  }

  long sentAgain() {
    return outbox.sentAgain();
  }
}
