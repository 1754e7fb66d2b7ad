package io.hotpair.engine.recovery;

import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Every operation that a service has received from its link. Thread-safe. */
final class Deliveries {
  /** The source's output with this number and value was applied as the record at this sequence. */
  record Delivery(long sequence, long number, long value) {}

  private final List<Delivery> all = new ArrayList<>();
  private long digest;

  synchronized void add(Delivery delivery) {
    all.add(delivery);
    digest = ChainService.next(digest, delivery.value(), delivery.number());
  }

  synchronized List<Delivery> list() {
    return List.copyOf(all);
  }

  synchronized long digest() {
    return digest;
  }

  void write(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[3 * Long.BYTES]);
    for (Delivery each : list()) {
      frame.putLong(0, each.sequence());
      frame.putLong(Long.BYTES, each.number());
      frame.putLong(2 * Long.BYTES, each.value());
      output.frame(frame, 0, frame.capacity());
    }
  }

  /** Replaces the content with the snapshot's remaining frames. */
  synchronized void read(SnapshotInput input) {
    all.clear();
    digest = 0;
    SnapshotOutput reader =
        (frame, at, length) ->
            add(
                new Delivery(
                    frame.getLong(at),
                    frame.getLong(at + Long.BYTES),
                    frame.getLong(at + 2 * Long.BYTES)));
    while (input.poll(reader)) {
      // The reader takes the frames.
    }
  }
}
