package io.hotpair.engine.internal.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Queues a listener call that threw an exception, and all later calls, until the next poll repeats
 * them.
 *
 * <p>Aeron catches a fragment handler's exception and continues with the next fragment. This class
 * therefore keeps the exception, and throws it when the poll ends. The network is not polled while
 * calls are queued, so the queue holds at most what one poll received.
 *
 * <p>Allocates only after a listener has thrown. Not thread-safe.
 */
public final class Deliveries {
  private final Deque<Call> waiting = new ArrayDeque<>();
  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
  private final BooleanSupplier isClosed;
  private Throwable failure;

  /** The number of a queued output, and the epoch of the output before it. */
  public record WaitingOutput(long number, long previousEpoch) {}

  /** What a call delivers. */
  public enum Kind {
    ANSWER,
    QUERY_ANSWER,
    OUTPUT,
    SESSION,
    END
  }

  /**
   * A queued listener call, with a copy of its arguments. {@code output} is null unless the call
   * delivers an output.
   */
  private record Call(Kind kind, WaitingOutput output, Runnable invocation) {}

  /**
   * Creates an empty queue. Once {@code isClosed} returns true, no more listener calls are made.
   */
  public Deliveries(BooleanSupplier isClosed) {
    this.isClosed = isClosed;
  }

  public static DirectBuffer copyOf(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return new UnsafeBuffer(bytes);
  }

  /** Returns whether a listener may be called now, without overtaking an earlier call. */
  public boolean isClear() {
    return failure == null && waiting.isEmpty() && !isClosed.getAsBoolean();
  }

  /** Records what a listener threw, for {@link #throwFailure}. */
  public void onFailure(Throwable thrown) {
    failure = thrown;
  }

  /**
   * Calls a listener at once. If the listener throws or cannot be called yet, queues the call for a
   * later poll. Use this method only for infrequent events.
   */
  public void deliver(Kind kind, Runnable invocation) {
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

  public void keep(Kind kind, Runnable invocation) {
    waiting.addLast(new Call(kind, null, invocation));
    counts.merge(kind, 1, Integer::sum);
  }

  public void keep(WaitingOutput output, Runnable invocation) {
    waiting.addLast(new Call(Kind.OUTPUT, output, invocation));
    counts.merge(Kind.OUTPUT, 1, Integer::sum);
  }

  /** Repeats the queued calls in order, until a call throws. Returns how many calls succeeded. */
  public int redeliver(int limit) {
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

  /** Rethrows the exception, if any, that a listener threw since the last call of this method. */
  public void throwFailure() {
    Throwable thrown = failure;
    if (thrown != null) {
      failure = null;
      LangUtil.rethrowUnchecked(thrown);
    }
  }

  /** Returns the number of queued calls of a kind. */
  public int count(Kind kind) {
    return counts.getOrDefault(kind, 0);
  }

  /** Returns the oldest output that the listener has not accepted, or null. */
  public WaitingOutput firstOutput() {
    if (count(Kind.OUTPUT) > 0) {
      for (Call call : waiting) {
        if (call.output() != null) {
          return call.output();
        }
      }
    }
    return null;
  }

  /** Discards all queued calls. */
  public void clear() {
    waiting.clear();
    counts.clear();
  }
}
