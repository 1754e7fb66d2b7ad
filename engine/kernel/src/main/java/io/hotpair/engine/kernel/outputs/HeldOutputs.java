package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds a replay's outputs back from the first one that differs from the log, until a stored digest
 * shows which side is right (S9). The difference alone proves nothing: the log may be corrupt, or
 * left from a lost history. Used on the apply thread.
 */
public final class HeldOutputs {
  private final LongSupplier confirmedTo;
  private final Limit maxBytes;
  private final List<byte[]> records = new ArrayList<>();
  private long firstPosition;
  private long firstMadeBy;
  private long bytes;

  /** Thrown if the replay was right, but too many outputs were held to write them now. */
  public static final class OverflowException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OverflowException(long position) {
      super(
          "the output log was wrong from output "
              + position
              + " on, and is now truncated there. The next replay recreates those outputs");
    }
  }

  /** {@code confirmedTo} returns the last record whose outputs may replace logged ones. */
  public HeldOutputs(LongSupplier confirmedTo, Limit maxBytes) {
    this.confirmedTo = confirmedTo;
    this.maxBytes = maxBytes;
  }

  boolean isEmpty() {
    return bytes == 0;
  }

  boolean mayReplace(OutputRecord output) {
    return output.madeBy() <= confirmedTo.getAsLong();
  }

  void add(OutputRecord output) {
    if (isEmpty()) {
      firstPosition = output.position();
      firstMadeBy = output.madeBy();
    }
    bytes += output.recordLength();
    if (!maxBytes.isExceededBy(bytes)) {
      byte[] record = new byte[output.recordLength()];
      output.encode().getBytes(0, record);
      records.add(record);
    }
  }

  /** Returns whether outputs are held, and the logged ones have turned out to be wrong. */
  boolean isConfirmed() {
    return !isEmpty() && firstMadeBy <= confirmedTo.getAsLong();
  }

  long firstPosition() {
    return firstPosition;
  }

  /** Passes all held outputs on, in order. */
  void release(Consumer<OutputRecord> writer) {
    if (bytes > maxBytes.value()) {
      throw new OverflowException(firstPosition);
    }
    OutputRecord output = new OutputRecord();
    for (byte[] record : records) {
      writer.accept(output.wrap(new UnsafeBuffer(record), 0, record.length));
    }
    clear();
  }

  void clear() {
    records.clear();
    bytes = 0;
  }
}
