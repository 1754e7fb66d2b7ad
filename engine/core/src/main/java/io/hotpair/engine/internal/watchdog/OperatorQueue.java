package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.watchdog.SpentDecisionException;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.View;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * What operators want, from other threads to the watchdog's own. The answer wakes who asked, so it
 * comes a moment later: while a new primary begins clients wait, and it needs the cores.
 */
final class OperatorQueue {
  private static final int CAPACITY = 16;

  private static final long ANSWER_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final ManyToOneConcurrentArrayQueue<Request> requests =
      new ManyToOneConcurrentArrayQueue<>(CAPACITY);
  private Request done;
  private View reached;
  private long doneAtNs;
  private volatile boolean isClosed;

  private record Request(
      ObjLongConsumer<WatchdogProtocol> action, CompletableFuture<View> answer) {}

  /** Any thread. */
  CompletableFuture<View> ask(ObjLongConsumer<WatchdogProtocol> action) {
    CompletableFuture<View> answer = new CompletableFuture<>();
    if (isClosed || !requests.offer(new Request(action, answer))) {
      answer.completeExceptionally(new IllegalStateException("the watchdog is closed or busy"));
    }
    return answer;
  }

  /** Makes another member primary; -1 for any. Any thread. */
  CompletableFuture<View> move(int fromId, int toId) {
    return ask((protocol, nowNs) -> protocol.move(fromId, toId, nowNs));
  }

  /** Raises the pair's version of the wire without processes that are away. Any thread. */
  CompletableFuture<View> raiseWire(int next, long without) {
    return ask((protocol, nowNs) -> protocol.raiseWire(next, without, nowNs));
  }

  /** Carries out the next one; returns how much was done. */
  int serve(WatchdogProtocol protocol, long nowNs) {
    if (done != null && nowNs - doneAtNs >= ANSWER_DELAY_NS) {
      done.answer().complete(reached);
      done = null;
    }
    Request request = done == null ? requests.poll() : null;
    if (request == null) {
      return 0;
    }
    try {
      request.action().accept(protocol, nowNs);
      done = request;
      reached = protocol.view();
      doneAtNs = nowNs;
    } catch (SpentDecisionException | IllegalArgumentException | IllegalStateException e) {
      request.answer().completeExceptionally(e);
    }
    return 1;
  }

  void close() {
    isClosed = true;
    if (done != null) {
      done.answer().complete(reached);
    }
    for (Request request; (request = requests.poll()) != null; ) {
      request.answer().completeExceptionally(new IllegalStateException("the watchdog was closed"));
    }
  }
}
