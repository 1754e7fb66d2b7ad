package io.hotpair.engine.client;

import io.hotpair.engine.config.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A thread-safe client that returns futures. It runs a {@link HotpairClient} on its own thread, and
 * opens a new session whenever the old session is lost.
 *
 * <pre>{@code
 * try (AsyncClient client = AsyncClient.connect(settings)) {
 *   Response response = client.submit(order, Duration.ofSeconds(5)).join();
 * }
 * }</pre>
 *
 * <p>Every request's future completes, either with a {@link Response} or with one of three
 * exceptions:
 *
 * <ul>
 *   <li>{@link NotAppliedException}: the request had no effect and never will. It is safe to retry.
 *   <li>{@link OutcomeUnknownException}: the operation was sent. It may have been applied, or may
 *       be applied later. A retry can apply it twice.
 *   <li>{@link ResponseUnavailableException}: the operation was applied, but its response is no
 *       longer available.
 * </ul>
 *
 * <p>Only {@link #close} blocks. Futures complete on the client's callback threads, in no
 * guaranteed order. A continuation may block, and may even wait for another future of this client.
 * The session continues meanwhile, and another thread completes the remaining futures.
 *
 * <p>Cancelling a future withdraws the request if it is still queued. The caller cannot tell
 * whether the request was withdrawn in time.
 */
public interface AsyncClient extends AutoCloseable {
  /**
   * Starts a client with an anonymous session and default options. See {@link
   * #connect(AsyncClientContext)}.
   *
   * @param settings the cluster's settings.
   */
  static AsyncClient connect(Settings settings) {
    return connect(new AsyncClientContext().settings(settings));
  }

  /**
   * Starts a client, without waiting for the cluster. Requests are queued until the session is
   * open.
   *
   * @param context the options. Later changes to the context have no effect.
   * @return the client, which the caller must close.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   * @throws IllegalStateException if the driver is closed, or the context has request ids but no
   *     session name.
   */
  static AsyncClient connect(AsyncClientContext context) {
    return ThreadedClient.start(context);
  }

  /**
   * Returns a client that takes a session name over only when it has a request. Use it where
   * several processes stand by for one name, such as a gateway in each node.
   *
   * <p>A request calls {@code connect} if this process has not opened the name yet, or was fenced.
   * That request blocks until {@code connect} returns, and throws what it throws. If {@code
   * mayTakeOver} is false, the request fails instead, as it does on a fenced client. {@link
   * #opened} counts as a request. While this process does not have the name, its {@link #status} is
   * OPEN if it may take the name over, and FENCED otherwise.
   *
   * @param connect starts a client with the session name.
   * @param mayTakeOver whether this process should serve, for example because its node is the
   *     primary. Two processes for which it is true keep fencing each other, which is safe but
   *     slow.
   * @return the client, which the caller must close.
   */
  static AsyncClient onDemand(Supplier<AsyncClient> connect, BooleanSupplier mayTakeOver) {
    return new OnDemandClient(connect, mayTakeOver);
  }

  /**
   * Submits an operation. Operations are applied at most once, in the order of the calls.
   *
   * @param operation the bytes, which are copied.
   * @param timeout how long to wait for the response. An operation that times out in the client's
   *     queue is never sent. An operation that times out after it was sent may still be applied.
   * @return a future for the service's response.
   * @throws IllegalArgumentException if the timeout is not positive.
   */
  CompletableFuture<Response> submit(byte[] operation, Duration timeout);

  /**
   * Submits an operation, and lets the caller store its client sequence before it is sent. After a
   * crash, the next process passes the stored numbers to {@link #outcome}.
   *
   * @param operation the bytes, which are copied.
   * @param timeout as for {@link #submit(byte[], Duration)}. It includes the time that the recorder
   *     takes.
   * @param recorder stores the client sequence. If you use a recorder, use it for every operation
   *     under this session name.
   * @return a future for the service's response.
   * @throws IllegalStateException if the client has no session name.
   */
  CompletableFuture<Response> submit(byte[] operation, Duration timeout, SequenceRecorder recorder);

  /**
   * Submits an operation, unless its request id was already applied or is in flight. A repeated id
   * gets the first operation's response, even if an earlier process with this session name
   * submitted it. The operations' bytes are not compared.
   *
   * <p>The ids are remembered for at least {@code hotpair.session.window} later operations under
   * this name, or fewer if long responses fill the nodes' cache. An unknown id whose first attempt
   * may be older is not sent, and fails as {@linkplain OutcomeUnknownException#isForgotten
   * forgotten}.
   *
   * @param requestId 1 to 256 characters. The service's response must contain the id, where the
   *     function given to {@link AsyncClientContext#requestIds} finds it.
   * @param firstAttempt when the request was created. Every repeat must pass the same time. It must
   *     come from a clock that is at most 100 ms ahead of this host's and the nodes'.
   * @param operation the bytes, which are copied.
   * @param timeout how long to wait for the response.
   * @return a future for the service's response. After an {@link OutcomeUnknownException}, repeat
   *     the call with the same id, unless it is forgotten. A {@link NotAppliedException} occurs
   *     only for an operation that is too long or was skipped, because another process may apply
   *     the same id.
   * @throws IllegalStateException if the client was started without {@link
   *     AsyncClientContext#requestIds}.
   * @throws IllegalArgumentException if the id is empty or too long, the first attempt is in the
   *     future, or the timeout is not positive.
   */
  default CompletableFuture<Response> submitOnce(
      String requestId, Instant firstAttempt, byte[] operation, Duration timeout) {
    throw unimplemented("submitOnce");
  }

  /**
   * Like {@link #submitOnce(String, Instant, byte[], Duration)}, for a request of unknown age. Once
   * any id has been forgotten, this call only finds the responses to remembered ids.
   */
  default CompletableFuture<Response> submitOnce(
      String requestId, byte[] operation, Duration timeout) {
    return submitOnce(requestId, Instant.MIN, operation, timeout);
  }

  private UnsupportedOperationException unimplemented(String method) {
    return new UnsupportedOperationException(
        getClass().getName() + " does not implement " + method);
  }

  /**
   * Looks up the outcome of an operation by the generation and client sequence that its {@link
   * SequenceRecorder} stored. The operation may be from this process, or from an earlier process
   * with the same session name. If the operation is in flight, the future completes when its
   * outcome is known.
   *
   * <p>Do not look up an operation that has failed with a {@link NotAppliedException}. Its client
   * sequence is reused, so the result may describe a later operation. If the name was released
   * since the operation, the outcome is unknown.
   *
   * @param generation the generation that was passed to the recorder.
   * @param clientSequence the client sequence that was passed to the recorder.
   * @param timeout how long to wait.
   * @return a future for the operation's response. If the future fails with a {@link
   *     RequestException}, the exception describes the operation and not the lookup.
   * @throws IllegalStateException if the client has no session name.
   * @throws IllegalArgumentException if an argument is not positive.
   */
  CompletableFuture<Response> outcome(long generation, long clientSequence, Duration timeout);

  /**
   * Sends a read-only query, which one node answers. The response reflects every operation whose
   * response this client has received.
   *
   * @param query the bytes, which are copied.
   * @param timeout how long to wait.
   * @return a future for the response. If the query fails, the exception is a {@link
   *     NotAppliedException}.
   */
  CompletableFuture<Response> query(byte[] query, Duration timeout);

  /**
   * Sends a query whose response reflects every operation that was acknowledged to any client. The
   * query is sequenced like an operation, and costs as much as an operation.
   *
   * @param query the bytes, which are copied.
   * @param timeout how long to wait.
   * @return a future for the response. If the query fails, the exception is a {@link
   *     NotAppliedException}.
   */
  CompletableFuture<Response> queryLinearizable(byte[] query, Duration timeout);

  /**
   * Like {@link #query}, but {@link Response#position} also returns the answering state's position
   * in a public stream. A subscriber that starts from the response continues after that position.
   *
   * @param stream the stream's name. The query is refused if the service has no such stream.
   * @throws IllegalArgumentException if the name is empty or too long.
   */
  default CompletableFuture<Response> queryWithPosition(
      String stream, byte[] query, Duration timeout) {
    throw unimplemented("queryWithPosition");
  }

  /**
   * Like {@link #queryWithPosition(String, byte[], Duration)}, for an owner's outputs.
   *
   * @param owner the owner's id. The query is refused if the client's key may not claim it.
   * @throws IllegalArgumentException if the owner is negative.
   */
  default CompletableFuture<Response> queryWithPosition(
      long owner, byte[] query, Duration timeout) {
    throw unimplemented("queryWithPosition");
  }

  /**
   * Receives an owner's outputs, or those of a public stream, each once and in order. The
   * subscription survives lost sessions, and ends with this client.
   *
   * <p>The listener runs on a thread of its own, so it may block, or wait for a request. Its calls
   * are not ordered with the futures. If it throws, the error handler is called, and the call is
   * repeated after a delay.
   *
   * @param context the owner or the stream, the start and the listener. This client's settings,
   *     driver and error handler replace those of the context. Unless the context has a {@linkplain
   *     FollowerContext#claim claim}, the claim dates from this client's start.
   * @return the subscription, which need not be closed.
   * @throws IllegalStateException if the context is incomplete.
   * @throws NotAppliedException if this client has stopped.
   */
  default AsyncSubscription subscribe(FollowerContext context) {
    throw unimplemented("subscribe");
  }

  /**
   * Returns a future that completes when the first session is open. Its value describes the
   * operations of earlier processes with the same session name. The future has no timeout. It fails
   * with a {@link NotAppliedException} if the client stops before a session is open.
   *
   * @return a new future on each call.
   */
  CompletableFuture<SessionInfo> opened();

  /** Returns an immutable snapshot of the client's state, for health checks and metrics. */
  ClientStatus status();

  /**
   * Closes the client and ends its session. New requests are refused. Pending requests get up to
   * one second to complete, and then fail.
   *
   * <p>Any thread may call this method, more than once. It waits at most 10 seconds, and does not
   * wait for continuations.
   */
  @Override
  void close();
}
