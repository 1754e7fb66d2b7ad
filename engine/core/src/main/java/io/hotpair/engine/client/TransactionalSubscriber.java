package io.hotpair.engine.client;

import io.hotpair.engine.client.SubscriberStatus.State;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.threads.Backoff;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.engine.internal.threads.CloseOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Writes a stream's outputs to a transactional store exactly once, even across failovers, restarts
 * and outages of the store. The subscriber runs a {@link StreamFollower} on its own thread. That
 * thread keeps the JVM alive until the subscriber is closed or stops.
 *
 * <pre>{@code
 * TransactionalSubscriber subscriber =
 *     TransactionalSubscriber.start(
 *         new SubscriberContext().settings(settings).streamName("fills").sink(database));
 * }</pre>
 *
 * <p>The position is stored only in the {@link OutputSink}. Thread-safe.
 */
public final class TransactionalSubscriber implements AutoCloseable {
  /**
   * The approximate maximum size of a batch. A limit on the number of outputs is not enough,
   * because outputs can be large.
   */
  private static final int MAX_BATCH_BYTES = 16 << 20;

  private static final int POLL_LIMIT = 64;

  /**
   * How long a retry must run without an exception to count as successful, when it has no outputs
   * to commit.
   */
  private static final long RECOVERED_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

  private static final long SINK_BLOCKED_AFTER_NS = TimeUnit.SECONDS.toNanos(10);
  private static final String SINK_BLOCKED =
      NoticeCode.SINK_BLOCKED.message(
          "A call of the sink has not returned for more than 10 seconds. No outputs are being"
              + " committed. Check the store, and give its calls a timeout.");

  private final OutputSink sink;
  private final FollowerContext followerContext;
  private final int maxBatchSize;
  private final Backoff backoff;
  private final ErrorHandler errors;
  private final Thread thread =
      new Thread(() -> CallbackThreads.runMarked(this::run), "hotpair-subscriber");
  private final CloseOnce closer = new CloseOnce(this::awaitEnd);
  private final List<Output> received = new ArrayList<>();
  private long receivedBytes;
  private @Nullable String stopReason;
  private volatile SubscriberStatus status = new SubscriberStatus(State.CONNECTING, null, 0, null);
  private volatile long sinkEnteredNs;
  private volatile boolean isInSink;
  private volatile boolean isClosed;

  private TransactionalSubscriber(SubscriberContext context) {
    if (context.sink == null) {
      throw new IllegalStateException("The subscriber has no sink. Set SubscriberContext.sink.");
    }
    sink = context.sink;
    maxBatchSize = context.maxBatchSize;
    backoff = new Backoff(context.maxBackoff.toNanos());
    errors = ClientDriver.guarded(context.errorHandler);
    followerContext =
        new FollowerContext()
            .settings(context.settings)
            .streamName(context.stream)
            .owner(context.owner)
            .claim(OwnerClaim.now()) // a retry must not count as a newer subscriber
            .errorHandler(context.errorHandler)
            .listener(new Listener())
            .conclude();
    Host.of(context.settings); // invalid settings must throw here instead of being retried
    followerContext.driver(ClientDriver.lease(context.driver));
  }

  /**
   * Starts a subscriber, without waiting for the sink or the cluster.
   *
   * @param context the options. Later changes to the context have no effect.
   * @return the subscriber, which the caller must close.
   * @throws IllegalStateException if the context has no sink, or has both or neither of a stream
   *     and an owner, or if its driver is closed.
   * @throws io.hotpair.transport.TransportException if the shared driver has no room for a
   *     subscriber.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   */
  public static TransactionalSubscriber start(SubscriberContext context) {
    TransactionalSubscriber subscriber = new TransactionalSubscriber(context);
    subscriber.thread.setDaemon(false);
    subscriber.thread.start();
    return subscriber;
  }

  /** Returns an immutable snapshot of the subscriber's state, for health checks and metrics. */
  public SubscriberStatus status() {
    SubscriberStatus now = status;
    if (isInSink && System.nanoTime() - sinkEnteredNs > SINK_BLOCKED_AFTER_NS) {
      return new SubscriberStatus(now.state(), now.position(), now.failures(), SINK_BLOCKED);
    }
    return now;
  }

  private void run() {
    while (isActive()) {
      try {
        subscribe();
      } catch (Throwable e) {
        onFailure(e);
      }
    }
    CloseHelper.close(errors, followerContext.driver);
    if (stopReason == null) {
      update(State.CLOSED, null);
    } else {
      update(State.STOPPED, stopReason);
      errors.onError(new IllegalStateException("The subscriber has stopped: " + stopReason));
    }
  }

  private boolean isActive() {
    return !isClosed && stopReason == null;
  }

  /**
   * Subscribes at the sink's committed position, and commits outputs until the subscriber stops or
   * an exception occurs. Each call creates a new subscription, so no state remains from a failed
   * attempt.
   */
  private void subscribe() throws Exception {
    StreamPosition position =
        Objects.requireNonNull(inSink(sink::position), "position() returned null");
    status = new SubscriberStatus(status.state(), position, status.failures(), status.problem());
    followerContext.after(position.number(), position.epoch(), inSink(sink::clusterId));
    try (StreamFollower follower = StreamFollower.follow(followerContext)) {
      IdleStrategy idle =
          IdleMode.ofClient(followerContext.settings).newStrategy(follower.driver());
      long startNs = System.nanoTime();
      while (isActive()) {
        int work = receive(follower);
        if (!received.isEmpty()) {
          position = commit(position, follower.clusterId());
        } else if (status.state() != State.RETRYING
            || System.nanoTime() - startNs > RECOVERED_AFTER_NS) {
          update(follower.isConnected() ? State.RUNNING : State.CONNECTING, follower.standstill());
        }
        idle.idle(work);
      }
    }
  }

  /** Polls until the batch is full, or nothing more has arrived. */
  private int receive(StreamFollower follower) {
    received.clear();
    receivedBytes = 0;
    int total = 0;
    int work;
    do {
      work = follower.poll(Math.min(POLL_LIMIT, maxBatchSize - received.size()));
      total += work;
    } while (work > 0
        && isActive()
        && received.size() < maxBatchSize
        && receivedBytes < MAX_BATCH_BYTES);
    return total;
  }

  private StreamPosition commit(StreamPosition after, long clusterId) throws Exception {
    OutputBatch batch = new OutputBatch(after, received, clusterId);
    inSink(() -> {
      sink.commit(batch);
      return batch;
    });
    backoff.reset();
    status = new SubscriberStatus(State.RUNNING, batch.end(), status.failures(), null);
    return batch.end();
  }

  private <T> T inSink(Callable<T> call) throws Exception {
    sinkEnteredNs = System.nanoTime();
    isInSink = true;
    try {
      return call.call();
    } finally {
      isInSink = false;
      Thread.interrupted(); // a flag that the sink left set would close the driver's sockets
    }
  }

  private void onFailure(Throwable failure) {
    // Outputs before the stop were not committed, so retry. The retry reaches the same stop.
    stopReason = null;
    String problem =
        NoticeCode.SUBSCRIBER_RETRYING.message(
            "No outputs are being committed. The subscriber retries from the sink's position."
                + " Cause: "
                + failure);
    status =
        new SubscriberStatus(State.RETRYING, status.position(), status.failures() + 1, problem);
    errors.onError(failure);
    backoff.pause(() -> !isClosed);
  }

  private void update(State state, @Nullable String problem) {
    if (state != status.state() || !Objects.equals(problem, status.problem())) {
      status = new SubscriberStatus(state, status.position(), status.failures(), problem);
    }
  }

  /**
   * Stops the subscriber after the current transaction, which is not interrupted. Any thread may
   * call this method, more than once. It waits at most 10 seconds. If the sink calls it, it returns
   * at once.
   */
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    closer.closeWithin(ClientDriver.CLOSE_TIMEOUT_NS);
  }

  private void awaitEnd() {
    CallbackThreads.awaitEnd(thread);
  }

  private final class Listener implements OutputListener {
    @Override
    public void onOutput(Output output) {
      received.add(OutputCopy.of(output, false));
      receivedBytes += output.length();
    }

    @Override
    public boolean onGone(long from, long to) {
      return sink.onGone(from, to);
    }

    @Override
    public void onStopped(String reason) {
      stopReason = reason;
    }
  }
}
