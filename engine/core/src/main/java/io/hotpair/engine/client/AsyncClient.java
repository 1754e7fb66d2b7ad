package io.hotpair.engine.client;

import io.hotpair.engine.config.Settings;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * A thread-safe client that returns futures. It runs a {@link HotpairClient} on a thread of its
 * own, and opens a new session whenever the old one is lost.
 *
 * <pre>{@code
 * try (AsyncClient client = AsyncClient.connect(settings)) {
 *   Response response = client.submit(order, Duration.ofSeconds(5)).join();
 * }
 * }</pre>
 *
 * <p>Every request's future completes, with a {@link Response} or with one of three exceptions:
 *
 * <ul>
 *   <li>{@link NotAppliedException}: the request had no effect and never will. It may be repeated.
 *   <li>{@link OutcomeUnknownException}: the operation was sent, and may have been applied or may
 *       still be. Repeating it can apply it twice.
 *   <li>{@link ResponseUnavailableException}: the operation was applied, but its response is gone.
 * </ul>
 *
 * <p>No method but {@link #close} blocks. Futures complete on the client's callback threads, in no
 * guaranteed order. A continuation may block, also on another future of this client: the session
 * continues, and another thread completes the remaining futures. Cancelling a future withdraws a
 * request that is still queued, but does not tell whether it was.
 */
@NullMarked
public interface AsyncClient extends AutoCloseable {
  /**
   * Starts a client with an anonymous session.
   *
   * @param settings the cluster's settings.
   * @return the client, as from {@link #connect(AsyncClientContext)}.
   */
  static AsyncClient connect(Settings settings) {
    return connect(new AsyncClientContext().settings(settings));
  }

  /**
   * Starts a client. It does not wait for the cluster: requests queue until the session is open.
   *
   * @param context the options. Later changes to it have no effect.
   * @return the client, for the caller to close.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  static AsyncClient connect(AsyncClientContext context) {
    return ThreadedClient.start(context);
  }

  /**
   * Submits an operation. Operations are applied at most once, in the order of the calls.
   *
   * @param operation the bytes, which are copied.
   * @param timeout how long to wait. An operation that is still queued by then is never sent. One
   *     that was sent may still be applied.
   * @return the service's response.
   * @throws IllegalArgumentException if the timeout is not positive.
   */
  CompletableFuture<Response> submit(byte[] operation, Duration timeout);

  /**
   * Submits an operation, and lets the caller store its client sequence before it is sent. After a
   * crash, the next process passes the stored numbers to {@link #outcome}.
   *
   * @param operation the bytes, which are copied.
   * @param timeout as for {@link #submit(byte[], Duration)}. It includes the recorder's time.
   * @param recorder stores the client sequence. Use one for every operation of this session name.
   * @return the service's response.
   * @throws IllegalStateException if the client has no session name.
   */
  CompletableFuture<Response> submit(byte[] operation, Duration timeout, SequenceRecorder recorder);

  /**
   * Looks up an operation by the numbers that its {@link SequenceRecorder} stored, in this process
   * or in an earlier one with the same session name. If the operation is in flight, the future
   * waits for it.
   *
   * @param generation as given to the recorder.
   * @param clientSequence as given to the recorder.
   * @param timeout how long to wait.
   * @return the response, or one of the three exceptions, which then describes that operation.
   * @throws IllegalStateException if the client has no session name.
   * @throws IllegalArgumentException if an argument is not positive.
   */
  CompletableFuture<Response> outcome(long generation, long clientSequence, Duration timeout);

  /**
   * Sends a read-only query to one node. The state that answers it includes every operation whose
   * response this client has received.
   *
   * @param query the bytes, which are copied.
   * @param timeout how long to wait.
   * @return the response. A query that fails does so with a {@link NotAppliedException}.
   */
  CompletableFuture<Response> query(byte[] query, Duration timeout);

  /**
   * Sends a query whose response reflects every operation that was acknowledged to any client. It
   * is sequenced like an operation, and costs as much.
   *
   * @param query the bytes, which are copied.
   * @param timeout how long to wait.
   * @return the response. A query that fails does so with a {@link NotAppliedException}.
   */
  CompletableFuture<Response> queryLinearizable(byte[] query, Duration timeout);

  /**
   * Completes when the first session is open, with what earlier processes of this session name left
   * behind. It has no timeout, and fails with a {@link NotAppliedException} if the client stops
   * first.
   *
   * @return a new future on each call.
   */
  CompletableFuture<SessionInfo> opened();

  /**
   * The client's state, for health checks and metrics.
   *
   * @return an immutable snapshot.
   */
  ClientStatus status();

  /**
   * Refuses new requests, gives pending ones up to one second, fails the rest, and ends the
   * session. Any thread may call it, more than once. It waits for 10 seconds at most, and not for
   * continuations.
   */
  @Override
  void close();
}
