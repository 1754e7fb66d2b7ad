package io.hotpair.engine.client;

import io.hotpair.engine.client.ClientStatus.State;
import io.hotpair.engine.client.NotAppliedException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;

/**
 * Implements {@link AsyncClient#onDemand}: passes requests to a client that it replaces once
 * fenced.
 */
final class OnDemandClient implements AsyncClient {
  private static final String STANDING_BY =
      "This process is standing by, and does not have the session name. Use the active process.";

  private final Supplier<AsyncClient> connect;
  private final BooleanSupplier mayTakeOver;

  /** Null until the first takeover. */
  private volatile AsyncClient current;

  private volatile boolean isClosed;

  OnDemandClient(Supplier<AsyncClient> connect, BooleanSupplier mayTakeOver) {
    this.connect = Objects.requireNonNull(connect, "connect");
    this.mayTakeOver = Objects.requireNonNull(mayTakeOver, "mayTakeOver");
  }

  @Override
  public CompletableFuture<Response> submit(byte[] operation, Duration timeout) {
    return call(client -> client.submit(operation, timeout));
  }

  @Override
  public CompletableFuture<Response> submit(
      byte[] operation, Duration timeout, SequenceRecorder recorder) {
    return call(client -> client.submit(operation, timeout, recorder));
  }

  @Override
  public CompletableFuture<Response> submitOnce(
      String requestId, Instant firstAttempt, byte[] operation, Duration timeout) {
    return call(
        client -> client.submitOnce(requestId, firstAttempt, operation, timeout),
        refusal -> new OutcomeUnknownException(requestId, refusal));
  }

  @Override
  public CompletableFuture<Response> outcome(
      long generation, long clientSequence, Duration timeout) {
    return call(
        client -> client.outcome(generation, clientSequence, timeout),
        refusal ->
            new OutcomeUnknownException(
                clientSequence, "This process does not have the session name.", null));
  }

  @Override
  public CompletableFuture<Response> query(byte[] query, Duration timeout) {
    return call(client -> client.query(query, timeout));
  }

  @Override
  public CompletableFuture<Response> queryLinearizable(byte[] query, Duration timeout) {
    return call(client -> client.queryLinearizable(query, timeout));
  }

  @Override
  public CompletableFuture<Response> queryWithPosition(
      String stream, byte[] query, Duration timeout) {
    return call(client -> client.queryWithPosition(stream, query, timeout));
  }

  @Override
  public CompletableFuture<Response> queryWithPosition(long owner, byte[] query, Duration timeout) {
    return call(client -> client.queryWithPosition(owner, query, timeout));
  }

  @Override
  public AsyncSubscription subscribe(FollowerContext context) {
    return holder().subscribe(context);
  }

  @Override
  public CompletableFuture<SessionInfo> opened() {
    return call(AsyncClient::opened);
  }

  private <T> CompletableFuture<T> call(Function<AsyncClient, CompletableFuture<T>> request) {
    return call(request, refusal -> refusal);
  }

  private <T> CompletableFuture<T> call(
      Function<AsyncClient, CompletableFuture<T>> request, UnaryOperator<RequestException> report) {
    try {
      return request.apply(holder());
    } catch (NotAppliedException refusal) {
      return CompletableFuture.failedFuture(report.apply(refusal));
    }
  }

  /** A client that has FAILED stays: it may have found lost history, which needs a person. */
  private synchronized AsyncClient holder() {
    if (isClosed) {
      throw new NotAppliedException(Reason.CLOSED, AsyncSession.CLOSED);
    }
    if (current == null || current.status().state() == State.FENCED) {
      if (!mayTakeOver.getAsBoolean()) {
        throw new NotAppliedException(Reason.FENCED, STANDING_BY);
      }
      // A fenced client releases its resources by itself.
      current = connect.get();
    }
    return current;
  }

  @Override
  public ClientStatus status() {
    if (isClosed) {
      return new ClientStatus(State.CLOSED, 0, Duration.ZERO, null);
    }
    ClientStatus status = current == null ? null : current.status();
    if (status != null && status.state() != State.FENCED) {
      return status;
    }
    return mayTakeOver.getAsBoolean()
        ? new ClientStatus(State.OPEN, 0, Duration.ZERO, null)
        : new ClientStatus(State.FENCED, 0, Duration.ZERO, STANDING_BY);
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    CloseHelper.close(current);
  }
}
