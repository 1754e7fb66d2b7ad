package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.state.AnswerChannel.Result;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the messages to one session that a full stream has refused, and that the reply cache cannot
 * supply again. Sessions share streams, so a message that was tried only once for each of its
 * client's repeats might never find room (L5). Used on the apply thread.
 */
final class RefusedMessages {
  /**
   * The memory that all sessions of a node share. Beyond it, clients must repeat their requests.
   */
  static final class Budget {
    private final NanoClock clock;
    private final Limit perSession;
    private final Limit keep;
    private long freeBytes = 16 << 20;

    Budget(NanoClock clock, Capacities capacities) {
      perSession = capacities.get(Capacity.REFUSED_MESSAGES);
      keep = capacities.get(Capacity.REFUSED_KEEP_NS);
      this.clock = clock;
    }
  }

  record Message(Status status, long number, long sequence, UnsafeBuffer payload, long keptNs) {}

  interface Sender {
    Result send(Message message);
  }

  private final Queue<Message> messages = new ArrayDeque<>();
  private final Budget budget;
  private long bytes;

  /** Saves each answer a look at the queue, which is rarely in the processor's cache. */
  private int count;

  RefusedMessages(Budget budget) {
    this.budget = budget;
  }

  /** Keeps a copy, unless the same request already has a response here, or there is no room. */
  void add(Status status, long number, long sequence, DirectBuffer buffer, int length) {
    // A session takes at most about half, so one that is not read cannot use up the budget.
    boolean hasRoom =
        !budget.perSession.isReachedBy(messages.size()) && bytes + length <= budget.freeBytes;
    if (hasRoom && !contains(status, number)) {
      byte[] copy = new byte[length];
      buffer.getBytes(0, copy);
      messages.add(
          new Message(status, number, sequence, new UnsafeBuffer(copy), budget.clock.nanoTime()));
      count++;
      bytes += length;
      budget.freeBytes -= length;
      assert budget.freeBytes >= 0 : "the kept messages fit their budget";
    }
  }

  private boolean contains(Status status, long number) {
    for (Message message : messages) {
      if (message.status() == status && message.number() == number) {
        return true;
      }
    }
    return false;
  }

  /**
   * Sends messages until there is back pressure, and returns how many have left. A refused message
   * goes last, because a long one may wait for a stream that the others do not need.
   */
  int send(Sender sender) {
    int sent = 0;
    for (; !isEmpty(); sent++) {
      Message first = messages.element();
      if (sender.send(first) == Result.BACK_PRESSURED
          && !budget.keep.isReachedBy(budget.clock.nanoTime() - first.keptNs())) {
        messages.add(messages.remove());
        break;
      }
      removeFirst();
    }
    return sent;
  }

  private void removeFirst() {
    int length = messages.remove().payload().capacity();
    count--;
    bytes -= length;
    budget.freeBytes += length;
    assert bytes == 0 || !isEmpty() : "an empty queue has returned all its bytes";
  }

  boolean isEmpty() {
    return count == 0;
  }

  void clear() {
    while (!isEmpty()) {
      removeFirst();
    }
  }
}
