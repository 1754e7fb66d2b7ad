package io.hotpair.engine.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the listener call that threw, and all calls after it, until a later poll repeats them.
 *
 * <p>Aeron catches what a fragment handler throws and continues with the next fragment, so the
 * exception is kept here and thrown when the poll ends. The network is not polled while calls wait,
 * which limits them to what one poll received. Allocates only after a listener has thrown. One
 * thread.
 */
final class Deliveries {
  private final Deque<Call> waiting = new ArrayDeque<>();
  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
  private final BooleanSupplier isClosed;
  private Throwable failure;

  /** What a call delivers. */
  enum Kind {
    ANSWER,
    QUERY_ANSWER,
    OUTPUT,
    SESSION,
    END
  }

  /** A listener call, with a copy of its arguments. The output is null for other kinds. */
  private record Call(Kind kind, KeptOutput output, Runnable invocation) {}

  /** No listener is called once the client is closed, even if a listener closed it. */
  Deliveries(BooleanSupplier isClosed) {
    this.isClosed = isClosed;
  }

  static DirectBuffer copyOf(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return new UnsafeBuffer(bytes);
  }

  /** Whether a listener may be called now, without overtaking an earlier call. */
  boolean isClear() {
    return failure == null && waiting.isEmpty() && !isClosed.getAsBoolean();
  }

  /** Records what a listener threw, for {@link #throwFailure}. */
  void onFailure(Throwable thrown) {
    failure = thrown;
  }

  /** Makes an infrequent call now if possible, and otherwise keeps it. */
  void deliver(Kind kind, Runnable invocation) {
    if (isClear()) {
      try {
        invocation.run();
        return;
      } catch (Throwable e) {
        onFailure(e);
      }
    }
    keep(kind, invocation);
  }

  void keep(Kind kind, Runnable invocation) {
    waiting.addLast(new Call(kind, null, invocation));
    counts.merge(kind, 1, Integer::sum);
  }

  void keep(KeptOutput copy, OutputListener listener) {
    waiting.addLast(new Call(Kind.OUTPUT, copy, () -> listener.onOutput(copy)));
    counts.merge(Kind.OUTPUT, 1, Integer::sum);
  }

  /** Repeats the kept calls in order, until one throws. Returns how many succeeded. */
  int redeliver(int limit) {
    int count = 0;
    while (count < limit && failure == null && !waiting.isEmpty() && !isClosed.getAsBoolean()) {
      Call call = waiting.removeFirst();
      counts.merge(call.kind(), -1, Integer::sum);
      try {
        call.invocation().run();
        count++;
      } catch (Throwable e) {
        onFailure(e);
        waiting.addFirst(call);
        counts.merge(call.kind(), 1, Integer::sum);
      }
    }
    return count;
  }

  /** Throws what a listener threw since the last call of this method, unchanged. */
  void throwFailure() {
    Throwable thrown = failure;
    if (thrown != null) {
      failure = null;
      LangUtil.rethrowUnchecked(thrown);
    }
  }

  /** How many calls of a kind are kept. */
  int count(Kind kind) {
    return counts.getOrDefault(kind, 0);
  }

  /** The oldest output that the listener has not accepted, or null. */
  KeptOutput firstOutput() {
    if (count(Kind.OUTPUT) > 0) {
      for (Call call : waiting) {
        if (call.output() != null) {
          return call.output();
        }
      }
    }
    return null;
  }

  /** Discards all kept calls. */
  void clear() {
    waiting.clear();
    counts.clear();
  }
}
