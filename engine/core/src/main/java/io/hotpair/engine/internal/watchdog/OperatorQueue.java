package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.protocol.View;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Passes operator requests from other threads to the watchdog's thread. A request's future is
 * completed after a short delay. Waking the caller at once would take a core from a new primary
 * that is starting while clients wait.
 */
final class OperatorQueue {
  private static final int CAPACITY = 16;

  private static final long ANSWER_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
  private static final String INCOMPLETE =
      "the forced promotion is incomplete: the register was changed to accept the node, but the node"
          + " has not registered. Check that the node is running, fix what its notices report, and"
          + " force it again";

  private final ManyToOneConcurrentArrayQueue<Request> requests =
      new ManyToOneConcurrentArrayQueue<>(CAPACITY);
  private Request current;

  /** The view that resulted from the current request, or null while the request is incomplete. */
  private View reached;

  private long startedAtNs;
  private long servedAtNs;
  private volatile boolean isClosed;

  /** Work for the watchdog's thread that may take several steps. */
  @FunctionalInterface
  interface Steps {
    /** Takes the next step, and returns whether the work is complete. */
    boolean take(WatchdogProtocol protocol, long nowNs);
  }

  /** Reads the watchdog's state. */
  @FunctionalInterface
  interface Query<T> {
    T apply(WatchdogProtocol protocol, long nowNs);
  }

  private record Request(Steps steps, String ifIncomplete, CompletableFuture<View> answer) {}

  /** Submits an action that takes a single step. Thread-safe. */
  CompletableFuture<View> ask(ObjLongConsumer<WatchdogProtocol> action) {
    return askUntilDone((protocol, nowNs) -> {
      action.accept(protocol, nowNs);
      return true;
    });
  }

  /** Submits work that may take several steps, such as a forced promotion. Thread-safe. */
  CompletableFuture<View> askUntilDone(Steps steps) {
    return askUntilDone(steps, INCOMPLETE);
  }

  /** Like {@link #askUntilDone(Steps)}, with the message for work that does not finish in time. */
  CompletableFuture<View> askUntilDone(Steps steps, String ifIncomplete) {
    CompletableFuture<View> answer = new CompletableFuture<>();
    // isClosed is read after the offer: close() may have drained the queue just before it.
    if (!requests.offer(new Request(steps, ifIncomplete, answer)) || isClosed) {
      answer.completeExceptionally(new IllegalStateException("the watchdog is closed or busy"));
    }
    return answer;
  }

  /** Computes a result on the watchdog's thread. Thread-safe. */
  <T> CompletableFuture<T> query(Query<T> query) {
    AtomicReference<T> result = new AtomicReference<>();
    return ask((protocol, nowNs) -> result.set(query.apply(protocol, nowNs)))
        .thenApply(view -> result.get());
  }

  /** Requests a switchover. A {@code toId} of -1 selects any other member. Thread-safe. */
  CompletableFuture<View> move(int fromId, int toId) {
    return ask((protocol, nowNs) -> protocol.move(fromId, toId, nowNs));
  }

  /**
   * Raises the cluster's wire version without waiting for the given absent processes. Thread-safe.
   */
  CompletableFuture<View> raiseWire(int next, long without) {
    return ask((protocol, nowNs) -> protocol.raiseWire(next, without, nowNs));
  }

  /** Runs the next step of a request, and returns the amount of work done. */
  int serve(WatchdogProtocol protocol, long nowNs) {
    if (current != null && nowNs - servedAtNs < ANSWER_DELAY_NS) {
      return 0;
    }
    if (reached != null) {
      succeed();
    }
    if (current == null) {
      current = requests.poll();
      startedAtNs = nowNs;
    }
    if (current == null) {
      return 0;
    }
    step(protocol, nowNs);
    return 1;
  }

  private void step(WatchdogProtocol protocol, long nowNs) {
    servedAtNs = nowNs;
    try {
      if (current.steps().take(protocol, nowNs)) {
        reached = protocol.view();
      } else if (nowNs - startedAtNs >= TIMEOUT_NS) {
        fail(new IllegalStateException(current.ifIncomplete()));
      }
    } catch (SpentDecisionException | IllegalArgumentException | IllegalStateException e) {
      fail(e);
    } catch (RuntimeException | Error e) {
      // For example a failed register write: the watchdog must stop, and the caller must know.
      fail(e);
      throw e;
    }
  }

  private void succeed() {
    current.answer().complete(reached);
    current = null;
    reached = null;
  }

  private void fail(Throwable cause) {
    current.answer().completeExceptionally(cause);
    current = null;
  }

  void close() {
    if (reached != null) {
      succeed();
    } else if (current != null) {
      fail(new IllegalStateException("the watchdog was closed, and " + current.ifIncomplete()));
    }
    isClosed = true;
    while (!requests.isEmpty()) {
      Request request = requests.poll();
      if (request == null) {
        Thread.onSpinWait(); // an unfinished offer hides the requests behind it
      } else {
        request
            .answer()
            .completeExceptionally(new IllegalStateException("the watchdog was closed"));
      }
    }
  }
}
