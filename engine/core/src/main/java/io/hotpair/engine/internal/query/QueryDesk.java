package io.hotpair.engine.internal.query;

import io.hotpair.engine.internal.session.AnswerChannel.Status;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.sbe.QueryDecoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answers questions, which change nothing. One beside the log is answered from the state as it is
 * on this node, provided that it is no older than what the client has seen; one that was sequenced,
 * from the state at its place. What is not answered the client asks again. Apply thread.
 */
public final class QueryDesk {
  private static final int INITIAL_CAPACITY = 4096;
  private static final int LONGEST_REASON = 1000;
  private static final String TOO_EARLY =
      "a node runs a build that does not support sequenced queries. Upgrade it, or send an"
          + " unsequenced query";

  private final ReplicatedState state;
  private final Clients clients;
  private final Consumer<Throwable> onServiceFailure;
  private final QueryDecoder query = new QueryDecoder();
  private final ExpandableDirectByteBuffer answer =
      new ExpandableDirectByteBuffer(INITIAL_CAPACITY);

  /** Who has asked. */
  public interface Clients {
    /** Whether it is up to this node to answer; it is up to any if nobody has in time. */
    boolean isToAnswer(boolean isAskedAgain);

    /** A question is answered, or refused; if there is no room its client asks again. */
    void onQueryAnswer(
        Status status, long sessionId, long number, long applied, DirectBuffer buffer, int length);
  }

  /** The consumer receives what the service throws from {@code onQuery}. */
  public QueryDesk(ReplicatedState state, Clients clients, Consumer<Throwable> onServiceFailure) {
    this.onServiceFailure = onServiceFailure;
    this.state = state;
    this.clients = clients;
  }

  /** The question lies in a slot of the ring; the state has come to a record. */
  public void onQuery(Operation question, long applied) {
    query.wrap(
        question.buffer(),
        question.offset(),
        QueryDecoder.BLOCK_LENGTH,
        QueryDecoder.SCHEMA_VERSION);
    if (!clients.isToAnswer(query.isAgain() != 0) || applied < query.atLeast()) {
      return;
    }
    int offset = question.offset() + QueryDecoder.BLOCK_LENGTH;
    int length = question.length() - QueryDecoder.BLOCK_LENGTH;
    int answerLength;
    try {
      answerLength = answer(question.buffer(), offset, length);
    } catch (Throwable e) {
      // A query changes nothing, so the state is intact even after an Error. The client would
      // repeat the query on the other node, so stopping here would stop both.
      onServiceFailure.accept(e);
      refuse(question, applied, e.toString());
      return;
    }
    if (answerLength <= ReplicatedService.MAX_ANSWER_LENGTH) {
      send(Status.QUERY_ANSWERED, question, applied, answer, answerLength);
    } else {
      refuse(question, applied, "the answer has " + answerLength + " bytes, which is too long");
    }
  }

  private int answer(DirectBuffer buffer, int offset, int length) {
    int answerLength = state.onQuery(buffer, offset, length, answer);
    boolean isTooLong = answerLength > ReplicatedService.MAX_ANSWER_LENGTH;
    if (answerLength < 0 || (answerLength > answer.capacity() && !isTooLong)) {
      throw new IllegalStateException(
          "onQuery returned " + answerLength + ", which is not the length of what it wrote");
    }
    return answerLength;
  }

  /**
   * A question was not sequenced. If that is because another node is the primary by now, the client
   * asks that one next.
   */
  public void onDropped(Operation question, long applied) {
    if (state.rules().hotpair() < ReplicatedState.QUERIES_ARE_SEQUENCED) {
      refuse(question, applied, TOO_EARLY);
    }
  }

  private void refuse(Operation question, long applied, String reason) {
    // An exception's message may be longer than the network carries.
    String start = reason.substring(0, Math.min(reason.length(), LONGEST_REASON));
    UnsafeBuffer text = new UnsafeBuffer(start.getBytes(StandardCharsets.UTF_8));
    send(Status.QUERY_REFUSED, question, applied, text, text.capacity());
  }

  private void send(
      Status status, Operation question, long applied, DirectBuffer buffer, int length) {
    clients.onQueryAnswer(
        status, question.sessionId(), question.clientSequence(), applied, buffer, length);
  }
}
