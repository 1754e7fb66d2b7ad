package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.session.NameReply;
import io.hotpair.engine.internal.session.ReplyCache;
import io.hotpair.engine.pipeline.InProcessAnswers;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

/**
 * Makes sure that each accepted operation of one in-process session gets exactly one callback. The
 * producer calls {@link #accept}. The apply thread calls the rest, or, once the node has stopped,
 * the thread that ends the session.
 */
final class InProcessClient {
  private static final long ENDED = -1;

  private final InProcessAnswers answers;

  /** The last client sequence that was accepted, or {@link #ENDED}. */
  private final AtomicLong accepted = new AtomicLong();

  private final AtomicLong settledCount = new AtomicLong();

  /**
   * Unsettled operations below {@link #highestSettled}, in order. A truncation drops the later
   * operations before the earlier ones are replayed, so there are at most as many as ring slots.
   */
  private final LongArrayList overtaken = new LongArrayList();

  private long highestSettled;

  /** Null for an anonymous session. */
  private volatile InProcessName name;

  InProcessClient(InProcessAnswers answers) {
    this.answers = answers;
  }

  /** Makes this a named session, before it is used. */
  void name(InProcessName value) {
    name = value;
  }

  /**
   * Continues numbering after the name's last applied operation. Call this before any operation is
   * accepted.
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

  /** Ends a named session that has begun to open. An anonymous session continues. */
  void loseName(String cause) {
    if (name != null) {
      name.lose(cause + " The session has ended. Open its name again to continue.");
    }
  }

  /** Gives up on every pending operation: this node will never apply it. */
  void abandonPending() {
    settleRest(accepted.get(), clientSequence -> false);
    loseName("This node has replaced its state with a snapshot.");
  }

  /** Accepts nothing more, and returns the last operation that was accepted. */
  long end() {
    return accepted.getAndSet(ENDED);
  }

  /** Settles all pending operations up to the given one, in order. */
  void settleRest(long last, LongPredicate isWithoutEffect) {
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

  /** Returns false if the operation already had its callback. */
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
