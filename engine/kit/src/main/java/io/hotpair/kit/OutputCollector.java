package io.hotpair.kit;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputBatch;
import io.hotpair.engine.client.OutputSink;
import io.hotpair.engine.client.StreamPosition;
import io.hotpair.engine.client.SubscriberContext;
import io.hotpair.engine.client.SubscriberStatus;
import io.hotpair.engine.client.TransactionalSubscriber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Collects all outputs of a stream in the background, and continues across failovers. A {@link
 * TestPair} creates the collector, and closes it when the pair is closed.
 */
public final class OutputCollector implements AutoCloseable {
  private final List<Output> outputs = Collections.synchronizedList(new ArrayList<>());
  private final BiConsumer<String, BooleanSupplier> waiter;
  private final TransactionalSubscriber subscriber;

  OutputCollector(SubscriberContext context, BiConsumer<String, BooleanSupplier> waiter) {
    this.waiter = waiter;
    subscriber = TransactionalSubscriber.start(context.sink(new Sink()));
  }

  /** Returns an immutable list of the outputs that have arrived so far, in stream order. */
  public List<Output> outputs() {
    return List.copyOf(outputs);
  }

  /**
   * Waits until at least {@code count} outputs have arrived, counted from the start of the stream.
   *
   * @return all outputs so far, which may be more than {@code count}
   * @throws AssertionError after a minute, or at once if the stream or a node has stopped
   */
  public List<Output> await(int count) {
    waiter.accept(count + " outputs have arrived", () -> hasArrived(count));
    return outputs();
  }

  private boolean hasArrived(int count) {
    SubscriberStatus status = subscriber.status();
    if (outputs.size() >= count) {
      return true;
    }
    if (status.state() == SubscriberStatus.State.STOPPED
        || status.state() == SubscriberStatus.State.CLOSED) {
      throw new AssertionError(
          "Only " + outputs.size() + " of " + count + " outputs have arrived: " + status);
    }
    return false;
  }

  /** Stops collecting. The outputs stay available. */
  @Override
  public void close() {
    subscriber.close();
  }

  private final class Sink implements OutputSink {
    private StreamPosition position = StreamPosition.START;

    @Override
    public StreamPosition position() {
      return position;
    }

    @Override
    public void commit(OutputBatch batch) {
      outputs.addAll(batch.outputs());
      position = batch.end();
    }
  }
}
