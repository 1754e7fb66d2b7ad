package io.hotpair.engine.client;

import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.outputs.OutputRecord;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * Passes a stream's records to an {@link OutputListener}, and serves as the {@link Output}
 * flyweight. Not thread-safe.
 */
final class OutputListenerAdapter implements OutputMerge.Taker, Output {
  private final OutputListener listener;
  private final Deliveries deliveries;

  /** Supplies the number of the last output that existed when the subscription started. */
  private LongSupplier existing = () -> 0;

  private OutputRecord record;

  OutputListenerAdapter(OutputListener listener, Deliveries deliveries) {
    this.listener = listener;
    this.deliveries = deliveries;
  }

  void existing(LongSupplier value) {
    existing = value;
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
    deliveries.keep(OutputCopy.of(this, output.previousEpoch(), isOffered), listener);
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
    return record.number() <= existing.getAsLong();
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
