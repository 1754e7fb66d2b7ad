package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.ring.ProducerQueue;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.ReplyCache;
import io.hotpair.engine.pipeline.InProcessAnswers;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

/**
 * Ensures that each accepted operation of one in-process session gets exactly one callback. An
 * operation is <em>settled</em> once it has had that callback.
 *
 * <p>The producer thread calls {@link #accept}, and the apply thread settles the operations. After
 * the node has stopped, the thread that ends the session settles the remaining operations.
 */
final class InProcessClient {
  private static final long ENDED = -1;

  private final ProducerQueue queue;
  private final InProcessAnswers answers;

  /** The last client sequence that was accepted, or {@link #ENDED}. */
  private final AtomicLong accepted = new AtomicLong();

  private final AtomicLong settledCount = new AtomicLong();

  /**
   * The client sequences below {@link #highestSettled} that still await their callback, in
   * ascending order. Such gaps arise because a truncation drops later operations before earlier
   * ones are replayed. The list never has more entries than the ring has slots.
   */
  private final LongArrayList overtaken = new LongArrayList();

  private long highestSettled;

  /** The state of the session's name, or null if the session is anonymous. */
  private volatile InProcessName name;

  InProcessClient(ProducerQueue queue, InProcessAnswers answers) {
    this.queue = queue;
    this.answers = answers;
  }

  /** Makes this a named session. Call this before the session is used. */
  void name(InProcessName value) {
    name = value;
  }

  /**
   * Makes the session's client sequences continue after the last operation that was applied under
   * its name. Call this before any operation is accepted.
   */
  void continueAfter(long lastApplied) {
    highestSettled = lastApplied;
    settledCount.set(lastApplied);
    accepted.compareAndSet(0, lastApplied);
  }

  /** Accepts the next operation. Returns false if the node has stopped. */
  boolean accept(long clientSequence) {
    return accepted.compareAndSet(clientSequence - 1, clientSequence);
  }

  /** Reports an operation that {@link #accept} refused. Call this on the producer thread. */
  void onRefused(long clientSequence) {
    answers.onDropped(clientSequence);
  }

  /** Returns whether an accepted operation is still waiting for its callback. Thread-safe. */
  boolean hasPending() {
    return pending() > 0;
  }

  /**
   * Returns how many accepted operations are waiting for their callback, or 0 or less if there are
   * none. Thread-safe.
   */
  long pending() {
    return accepted.get() - settledCount.get();
  }

  void onAnswer(long clientSequence, long sequence, DirectBuffer buffer, int length) {
    if (settle(clientSequence)) {
      answers.onAnswer(clientSequence, sequence, buffer, 0, length);
    }
  }

  void onNoAnswer(long clientSequence, boolean isSkip) {
    if (!settle(clientSequence)) {
      return;
    }
    if (isSkip) {
      answers.onSkipped(clientSequence);
    } else {
      answers.onNoAnswer(clientSequence, ReplyCache.INVALID_LENGTH);
    }
  }

  void onDropped(long clientSequence) {
    if (settle(clientSequence)) {
      answers.onDropped(clientSequence);
      loseName("An operation was dropped, because this node lost the primary role.");
    }
  }

  void onNameReply(NameReply reply, ReplyCache replies) {
    if (name != null) {
      name.onReply(reply, replies);
    }
  }

  void onNameRequestDropped() {
    if (name != null) {
      name.onRequestDropped();
    }
  }

  /**
   * Ends the session if it is named and has already requested its name. Has no effect on an
   * anonymous session.
   */
  void loseName(String cause) {
    if (name != null) {
      name.lose(cause + " The session has ended. Open its name again to continue.");
    }
  }

  /**
   * Reports the outcome of every pending operation as unknown, and ends the session if it is named.
   * Call this when a snapshot has replaced the state, because this node will then never apply those
   * operations.
   */
  void abandonPending() {
    settleRest(accepted.get(), clientSequence -> false);
    loseName("This node has replaced its state with a snapshot.");
  }

  /**
   * Stops accepting operations, and settles the pending ones. Call this after the node has stopped.
   *
   * @param isUnsequenced selects the operations that reached the ring, but were never sequenced.
   */
  void end(LongPredicate isUnsequenced) {
    long lastInRing = queue.lastOperationInRing();
    settleRest(accepted.getAndSet(ENDED), each -> each > lastInRing || isUnsequenced.test(each));
    loseName("The replica has stopped.");
  }

  /**
   * Gives each pending operation up to client sequence {@code last} its callback, in order.
   *
   * @param isWithoutEffect selects the operations to report as dropped. The outcome of all other
   *     operations is reported as unknown.
   */
  private void settleRest(long last, LongPredicate isWithoutEffect) {
    while (!overtaken.isEmpty() || highestSettled < last) {
      long next = overtaken.isEmpty() ? highestSettled + 1 : overtaken.getLong(0);
      settle(next);
      if (isWithoutEffect.test(next)) {
        answers.onDropped(next);
      } else {
        answers.onUnknown(next);
      }
    }
  }

  /**
   * Marks an operation as having had its callback. Returns false if the operation was already
   * marked.
   */
  private boolean settle(long clientSequence) {
    if (clientSequence > highestSettled) {
      for (long skipped = highestSettled + 1; skipped < clientSequence; skipped++) {
        overtaken.addLong(skipped);
      }
      highestSettled = clientSequence;
    } else if (!overtaken.removeLong(clientSequence)) {
      return false;
    }
    settledCount.setRelease(settledCount.getPlain() + 1);
    return true;
  }
}
