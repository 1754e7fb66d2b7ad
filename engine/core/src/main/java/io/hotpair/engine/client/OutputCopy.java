package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.Deliveries;
import org.agrona.DirectBuffer;

/** A copy of an output that waits for redelivery. */
record OutputCopy(
    long number,
    long epoch,
    long sequence,
    long timestampNs,
    boolean possibleRepeat,
    DirectBuffer buffer)
    implements Output {

  /**
   * Copies an output. If the listener has already seen the output, the copy is marked as a possible
   * repeat.
   */
  static OutputCopy of(Output output, boolean wasSeen) {
    return new OutputCopy(
        output.number(),
        output.epoch(),
        output.sequence(),
        output.timestampNs(),
        wasSeen || output.possibleRepeat(),
        Deliveries.copyOf(output.buffer(), output.offset(), output.length()));
  }

  @Override
  public int offset() {
    return 0;
  }

  @Override
  public int length() {
    return buffer.capacity();
  }
}
