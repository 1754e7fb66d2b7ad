package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.Deliveries;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.journal.record.OutputRecord;
import org.agrona.DirectBuffer;

/**
 * Passes a stream's records to an {@link OutputListener}, and serves as the {@link Output}
 * flyweight. Not thread-safe.
 */
final class OutputListenerAdapter implements OutputMerge.Taker, Output {
  private final OutputListener listener;
  private final Deliveries deliveries;

  private final OutputMerge merge;
  private OutputRecord record;

  private OutputListenerAdapter(
      long number, long epoch, OutputListener listener, Deliveries deliveries) {
    this.listener = listener;
    this.deliveries = deliveries;
    merge = new OutputMerge(number, epoch, this);
  }

  /** Returns a merge that passes the outputs after the given position to a listener. */
  static OutputMerge merge(
      long number, long epoch, OutputListener listener, Deliveries deliveries) {
    return new OutputListenerAdapter(number, epoch, listener, deliveries).merge;
  }

  @Override
  public void onOutput(OutputRecord output) {
    record = output;
    boolean isOffered = deliveries.isClear();
    if (isOffered) {
      try {
        listener.onOutput(this);
        return;
      } catch (Throwable e) {
        deliveries.onFailure(e);
      }
    }
    Output copy = OutputCopy.of(this, isOffered);
    deliveries.keep(
        new Deliveries.WaitingOutput(number(), output.previousEpoch()),
        () -> listener.onOutput(copy));
  }

  /**
   * Asks the listener whether to continue after missing outputs. Unlike other listener calls, this
   * call is never queued, because the caller needs the decision at once. If the listener throws or
   * cannot be called yet, the result is {@code ASK_AGAIN}.
   */
  @Override
  public OutputMerge.Gone decideOnGone(long from, long to) {
    if (deliveries.isClear()) {
      try {
        return OutputMerge.Taker.super.decideOnGone(from, to);
      } catch (Throwable e) {
        deliveries.onFailure(e);
      }
    }
    return OutputMerge.Gone.ASK_AGAIN;
  }

  @Override
  public boolean onGone(long from, long to) {
    return listener.onGone(from, to);
  }

  @Override
  public void onStopped(String reason) {
    deliveries.deliver(Deliveries.Kind.END, () -> listener.onStopped(reason));
  }

  @Override
  public long number() {
    return record.number();
  }

  @Override
  public long epoch() {
    return record.epoch();
  }

  @Override
  public long sequence() {
    return record.madeBy();
  }

  @Override
  public long timestampNs() {
    return record.timestampNs();
  }

  @Override
  public boolean possibleRepeat() {
    return record.number() <= merge.existing();
  }

  @Override
  public DirectBuffer buffer() {
    return record.buffer();
  }

  @Override
  public int offset() {
    return record.offset();
  }

  @Override
  public int length() {
    return record.length();
  }
}
