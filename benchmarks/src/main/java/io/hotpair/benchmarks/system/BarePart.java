package io.hotpair.benchmarks.system;

import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.lab.harness.load.LoadTarget.AnswerSink;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.rollcycles.SparseRollCycles;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A baseline that measures one of the node's libraries in isolation, on the client's thread. */
public record BarePart(String name, BiFunction<Scratch, AnswerSink, LoadTarget> opener)
    implements BenchSystem {
  /** Appends each operation to a Chronicle Queue. */
  public static final BarePart QUEUE = new BarePart("queue alone", QueueTarget::new);

  /** Copies each operation into a Disruptor ring, and consumes it. */
  public static final BarePart RING =
      new BarePart("ring alone", (scratch, sink) -> new RingTarget(sink));

  @Override
  public Map<String, String> settings() {
    return Map.of("processes", "client");
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    return new RunningSystem(
        scratch, List.of(), (process, isFirst) -> List.of(), sink -> opener.apply(scratch, sink));
  }

  private static final class QueueTarget implements LoadTarget {
    private final AnswerSink sink;
    private final ChronicleQueue queue;
    private final ExcerptAppender appender;
    private long appended;
    private long answered;

    QueueTarget(Scratch scratch, AnswerSink sink) {
      this.sink = sink;
      queue =
          ChronicleQueue.singleBuilder(scratch.directory().resolve("queue"))
              .rollCycle(SparseRollCycles.LARGE_HOURLY_SPARSE)
              .build();
      appender = queue.createAppender();
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
      try (DocumentContext entry = appender.writingDocument()) {
        entry.wire().bytes().write(buffer.byteArray(), buffer.wrapAdjustment() + offset, length);
      }
      return ++appended;
    }

    @Override
    public int poll() {
      int count = (int) (appended - answered);
      while (answered < appended) {
        sink.onAnswer(++answered, System.nanoTime());
      }
      return count;
    }

    @Override
    public void close() {
      queue.close();
    }
  }

  private static final class RingTarget implements LoadTarget {
    private final AnswerSink sink;
    private final Sequence taken = new Sequence();
    private final RingBuffer<ExpandableArrayBuffer> ring =
        RingBuffer.createMultiProducer(
            ExpandableArrayBuffer::new,
            Integer.parseInt(Setting.RING_SIZE.defaultValue()),
            new YieldingWaitStrategy());

    RingTarget(AnswerSink sink) {
      this.sink = sink;
      ring.addGatingSequences(taken);
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
      if (!ring.hasAvailableCapacity(1)) {
        return NO_ROOM;
      }
      long position = ring.next();
      ring.get(position).putBytes(0, buffer, offset, length);
      ring.publish(position);
      return position + 1;
    }

    @Override
    public int poll() {
      long first = taken.get() + 1;
      long next = first;
      while (ring.isAvailable(next)) {
        sink.onAnswer(++next, System.nanoTime());
      }
      taken.set(next - 1);
      return (int) (next - first);
    }

    @Override
    public void close() {
      // The ring is on the heap, so there is nothing to close.
    }
  }
}
