package io.hotpair.engine.kernel.outputs;

import io.hotpair.journal.record.OutputRecord;
import java.util.Arrays;

/**
 * Caches the latest outputs, so that subscribers that are caught up, or nearly so, need no reads
 * from the log. The payloads share one circular array. Used only on the apply thread.
 */
final class RecentOutputs {
  static final int CAPACITY = 4096;

  private static final int BYTES = 1 << 20;

  private final OutputRecord[] outputs = new OutputRecord[CAPACITY];

  /** The value of {@link #written} at the start of each payload. */
  private final long[] starts = new long[CAPACITY];

  /** Encodes the outputs that cannot be packed, so that no entry keeps a buffer for that. */
  private final OutputRecord longOutput = new OutputRecord();

  /** Null until there is a subscriber. */
  private byte[] payloads;

  private long written;

  void put(OutputRecord output) {
    if (payloads == null) {
      payloads = new byte[BYTES];
      Arrays.setAll(outputs, index -> new OutputRecord());
    }
    int at = (int) written & (BYTES - 1);
    if (at + output.length() > BYTES) {
      written += BYTES - at;
      at = 0;
    }
    int index = (int) output.position() & (CAPACITY - 1);
    outputs[index].set(output).movePayload(payloads, at);
    starts[index] = written;
    written += output.length();
  }

  /** Returns an output that is valid until the next call, or null if it is no longer cached. */
  OutputRecord get(long position) {
    int index = (int) position & (CAPACITY - 1);
    OutputRecord output = outputs[index];
    if (output == null || output.position() != position || written - starts[index] > BYTES) {
      return null;
    }
    return output.isPackable() ? output : longOutput.set(output);
  }
}
