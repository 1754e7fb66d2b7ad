package io.hotpair.engine.client;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.client.DaemonThreads;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.threads.Backoff;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.engine.internal.threads.CloseOnce;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link AsyncClient#subscribe}: a {@link StreamFollower} on its own thread.
 * Thread-safe.
 */
public final class AsyncSubscription implements AutoCloseable {
  private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(5);

  private final Thread thread =
      DaemonThreads.create("hotpair-client-outputs", () -> CallbackThreads.runMarked(this::run));
  private final CloseOnce closer = new CloseOnce(this::awaitEnd);
  private final CompletableFuture<Void> connected = new CompletableFuture<>();
  private final Backoff backoff = new Backoff(MAX_BACKOFF_NS);
  private final FollowerContext context;
  private final OutputListener listener;

  /** The latest follower, or null before the first one. */
  private volatile @Nullable StreamFollower follower;

  private volatile @Nullable String problem;

  /** Why no more outputs arrive, or null. */
  private volatile @Nullable String stopReason;

  private volatile boolean isClosed;

  /** Whether the listener is running, or its last call has thrown. */
  private boolean isInListener;

  /** Takes the context over. Its error handler must not throw. */
  AsyncSubscription(FollowerContext context) {
    listener = context.listener;
    this.context = context.listener(new Listener());
  }

  void start() {
    thread.start();
  }

  /**
   * Returns a future that completes when a node has first responded, or fails if the subscription
   * ends before that. With {@link FollowerContext#fromNow}, wait for it before you submit an
   * operation whose outputs you need. The nodes may still refuse the starting position.
   */
  public CompletableFuture<Void> connected() {
    // A continuation may wait for an output, so it must not run on the thread that delivers it.
    return connected.whenCompleteAsync(
        (done, failure) -> {}, task -> DaemonThreads.start("hotpair-client-connected", task));
  }

  /** Returns why outputs are not being delivered, or null if no cause is known. */
  public @Nullable String problem() {
    if (stopReason != null) {
      return stopReason;
    }
    return isClosed ? "The subscription was closed." : problem;
  }

  private boolean isActive() {
    return !isClosed && stopReason == null;
  }

  private void run() {
    while (isActive()) {
      try {
        follow();
      } catch (Throwable e) {
        onFailure(e);
      }
    }
    connected.completeExceptionally(new IllegalStateException(problem()));
    String reason = stopReason;
    if (!isClosed && reason != null) {
      try {
        listener.onStopped(reason);
      } catch (Throwable e) {
        context.errorHandler.onError(e);
      }
    }
  }

  private void follow() {
    try (StreamFollower current = StreamFollower.follow(context)) {
      follower = current;
      IdleStrategy idle = IdleMode.ofClient(context.settings).newStrategy(current.driver());
      while (isActive()) {
        idle.idle(poll(current));
      }
    }
  }

  /** The follower repeats a failed listener call. Any other failure needs a new follower. */
  private int poll(StreamFollower current) {
    try {
      isInListener = false;
      int work = current.poll();
      problem = current.standstill();
      if (!connected.isDone() && current.isConnected()) {
        connected.complete(null);
      }
      return work;
    } catch (Throwable e) {
      if (current.isConnected()) {
        context.after(current.number(), current.epoch(), current.clusterId());
      }
      if (!isInListener) {
        throw e;
      }
      onFailure(e);
      return 1;
    }
  }

  private void onFailure(Throwable failure) {
    problem =
        NoticeCode.SUBSCRIBER_RETRYING.message(
            "No outputs are being delivered. The subscription retries. Cause: " + failure);
    if (isActive()) {
      context.errorHandler.onError(failure);
    }
    backoff.pause(this::isActive);
  }

  /** Ends the subscription without waiting for it. The listener receives the reason. */
  void stop(String reason) {
    stopReason = reason;
    interruptWork();
  }

  /** Ends the subscription without waiting for it, and without calling the listener. */
  void cancel() {
    isClosed = true;
    interruptWork();
  }

  private void interruptWork() {
    StreamFollower current = follower;
    if (current != null) {
      current.stopDelivering();
    }
    LockSupport.unpark(thread);
  }

  boolean hasEnded() {
    return !thread.isAlive();
  }

  /**
   * Ends the subscription. It waits up to 10 seconds for a running call of the listener, unless the
   * listener is the caller.
   */
  @Override
  public void close() {
    cancel();
    closer.closeWithin(ClientDriver.CLOSE_TIMEOUT_NS);
  }

  /** The wait is limited, because a blocked listener must not keep the JVM alive. */
  private void awaitEnd() {
    try {
      TimeUnit.NANOSECONDS.timedJoin(thread, ClientDriver.CLOSE_TIMEOUT_NS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (hasEnded()) {
      CloseHelper.close(follower); // the listener's thread has not waited for the release
    }
  }

  private final class Listener implements OutputListener {
    @Override
    public void onOutput(Output output) {
      isInListener = true;
      listener.onOutput(output);
      onReturned();
    }

    @Override
    public boolean onGone(long from, long to) {
      isInListener = true;
      boolean isAccepted = listener.onGone(from, to);
      onReturned();
      return isAccepted;
    }

    private void onReturned() {
      isInListener = false;
      backoff.reset();
      Thread.interrupted(); // a flag that the listener left set would defeat every wait
    }

    @Override
    public void onStopped(String reason) {
      stopReason = reason;
    }
  }
}
