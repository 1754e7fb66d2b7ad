package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ServiceBuffer;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.sbe.QueryDecoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answers read-only queries. An unsequenced query is answered from this node's current state,
 * provided that the state is at least as recent as what the client has seen. A sequenced query is
 * answered from the state at its sequence. The client repeats any query that gets no answer. Runs
 * on the apply thread.
 */
public final class QueryHandler {
  private static final int MAX_REASON_LENGTH = 1000;
  private static final String TOO_EARLY =
      "a node runs a build that does not support sequenced queries. Upgrade it, or send an"
          + " unsequenced query";

  private final ReplicatedState state;
  private final Clients clients;
  private final Consumer<Throwable> onServiceFailure;
  private final QueryDecoder query = new QueryDecoder();

  // A query has no replicated result, so a lack of memory only refuses it.
  private final ServiceBuffer answer = ServiceBuffer.forAnswers(error -> {});

  /** Delivers the results of queries to clients. */
  public interface Clients {
    /**
     * Returns whether this node should answer a query. Normally only one node answers, but every
     * node answers a query that the client has repeated after a timeout.
     */
    boolean shouldAnswer(boolean isAskedAgain);

    /** Sends an answer or a refusal. The client repeats a query whose response is lost. */
    void onQueryAnswer(
        Status status, long sessionId, long number, long applied, DirectBuffer buffer, int length);
  }

  /**
   * Creates the query handler.
   *
   * @param onServiceFailure a callback that receives anything that the service throws from {@code
   *     onQuery}.
   */
  public QueryHandler(
      ReplicatedState state, Clients clients, Consumer<Throwable> onServiceFailure) {
    this.onServiceFailure = onServiceFailure;
    this.state = state;
    this.clients = clients;
  }

  /**
   * Handles a query from a ring slot.
   *
   * @param applied the sequence of the last applied record.
   */
  public void onQuery(Operation request, long applied) {
    query.wrap(
        request.buffer(), request.offset(), QueryDecoder.BLOCK_LENGTH, QueryDecoder.SCHEMA_VERSION);
    if (!clients.shouldAnswer(query.isAgain() != 0) || applied < query.atLeast()) {
      return;
    }
    int offset = request.offset() + QueryDecoder.BLOCK_LENGTH;
    int length = request.length() - QueryDecoder.BLOCK_LENGTH;
    int answerLength;
    try {
      answerLength = state.onQuery(request.buffer(), offset, length, answer);
    } catch (Throwable e) {
      // A query changes nothing, so the state is intact even after an Error. The client would
      // repeat the query on the other node, so stopping here would stop both.
      onServiceFailure.accept(e);
      refuse(request, applied, e.toString());
      return;
    }
    if (answerLength <= ReplicatedService.MAX_ANSWER_LENGTH) {
      send(Status.QUERY_ANSWERED, request, applied, answer.content(), answerLength);
    } else {
      refuse(request, applied, "the answer has " + answerLength + " bytes, which is too long");
    }
  }

  /**
   * Handles a query that could not be sequenced. If the cause is a change of primary, the client
   * repeats the query to the new primary.
   */
  public void onDropped(Operation request, long applied) {
    if (state.rules().hotpair() < ReplicatedState.QUERIES_ARE_SEQUENCED) {
      refuse(request, applied, TOO_EARLY);
    }
  }

  private void refuse(Operation request, long applied, String reason) {
    // An exception's message may exceed the maximum message length.
    String start = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
    UnsafeBuffer text = new UnsafeBuffer(start.getBytes(StandardCharsets.UTF_8));
    send(Status.QUERY_REFUSED, request, applied, text, text.capacity());
  }

  private void send(
      Status status, Operation request, long applied, DirectBuffer buffer, int length) {
    clients.onQueryAnswer(
        status, request.sessionId(), request.clientSequence(), applied, buffer, length);
  }
}
