package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.service.Outputs;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records a checksum of each output that a subscriber receives from one stream. Not thread-safe,
 * except where noted.
 */
public final class ReceivedOutputs implements OutputListener {
  /** The checksum value for an output that was not received. */
  static final long NONE = 0;

  private final long streamId;
  private final String name;
  private final Checksum checksum = new Checksum();
  private final LongArrayList checksums = new LongArrayList();
  private final AtomicLong count = new AtomicLong();
  private long repeated;
  private long outOfOrder;
  private long due = Long.MAX_VALUE;
  private volatile String trouble;

  /**
   * Computes a checksum over an output's epoch, sequence number, timestamp and bytes. The result is
   * never {@link #NONE}.
   */
  static final class Checksum {
    private static final int PAYLOAD_OFFSET = 3 * Long.BYTES;

    private final byte[] bytes = new byte[PAYLOAD_OFFSET + Outputs.MAX_LENGTH];
    private final UnsafeBuffer fields = new UnsafeBuffer(bytes);
    private final CRC32C crc = new CRC32C();

    long of(
        long epoch,
        long sequence,
        long timestampNs,
        DirectBuffer published,
        int offset,
        int length) {
      fields.putLong(0, epoch);
      fields.putLong(Long.BYTES, sequence);
      fields.putLong(2 * Long.BYTES, timestampNs);
      published.getBytes(offset, bytes, PAYLOAD_OFFSET, length);
      crc.reset();
      crc.update(bytes, 0, PAYLOAD_OFFSET + length);
      return crc.getValue() + 1;
    }
  }

  /**
   * Creates an empty recorder.
   *
   * @param streamId an owner's id, or -n for the service's n-th public stream
   */
  public ReceivedOutputs(long streamId, String name) {
    this.streamId = streamId;
    this.name = name;
  }

  @Override
  public void onOutput(Output output) {
    int index = (int) output.number() - 1;
    long value =
        checksum.of(
            output.epoch(),
            output.sequence(),
            output.timestampNs(),
            output.buffer(),
            output.offset(),
            output.length());
    if (index < checksums.size()) {
      if (checksums.getLong(index) != NONE) {
        repeated++;
        return;
      }
      outOfOrder++;
      checksums.setLong(index, value);
    } else {
      while (checksums.size() < index) {
        checksums.addLong(NONE);
      }
      checksums.addLong(value);
    }
    count.lazySet(count.get() + 1);
  }

  @Override
  public boolean onGone(long from, long to) {
    trouble = name + ": outputs " + from + " to " + to + " are gone";
    return true;
  }

  @Override
  public void onStopped(String reason) {
    trouble = name + ": " + reason;
  }

  /**
   * Sets how many outputs the subscriber must receive. Later outputs may be missing, because the
   * drill does not wait for them.
   */
  public void due(long number) {
    due = number;
  }

  /** Returns whether the number of outputs set by {@link #due} has been received. Thread-safe. */
  public boolean hasAllDue() {
    return count() >= due;
  }

  /** Returns whether the subscriber was required to receive the given output. */
  boolean isDue(long number) {
    return number <= due;
  }

  public long streamId() {
    return streamId;
  }

  public String name() {
    return name;
  }

  /** Returns the number of distinct outputs received. Thread-safe. */
  long count() {
    return count.get();
  }

  /** Returns the highest output number received. */
  long last() {
    return checksums.size();
  }

  /** Returns an output's checksum, or {@link #NONE} if the output was not received. */
  long checksum(long number) {
    return number <= checksums.size() ? checksums.getLong((int) number - 1) : NONE;
  }

  long repeated() {
    return repeated;
  }

  /** Returns the number of outputs that arrived after a later output. */
  long outOfOrder() {
    return outOfOrder;
  }

  /**
   * Returns a description of the subscription's failure, or null if there was no failure.
   * Thread-safe.
   */
  public String trouble() {
    return trouble;
  }
}
