package io.hotpair.engine.drill.proof;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.service.Outputs;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What was taken of one stream: of each output a checksum, nothing else. One thread, but for what
 * says otherwise.
 */
public final class TakenOutputs implements OutputListener {
  /** In place of a checksum. */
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

  /** Over all that an output says, its record and its bytes; never {@link #NONE}. */
  static final class Checksum {
    private static final int SAID_OFFSET = 3 * Long.BYTES;

    private final byte[] bytes = new byte[SAID_OFFSET + Outputs.MAX_LENGTH];
    private final UnsafeBuffer fields = new UnsafeBuffer(bytes);
    private final CRC32C crc = new CRC32C();

    long of(
        long epoch, long sequence, long timestampNs, DirectBuffer said, int offset, int length) {
      fields.putLong(0, epoch);
      fields.putLong(Long.BYTES, sequence);
      fields.putLong(2 * Long.BYTES, timestampNs);
      said.getBytes(offset, bytes, SAID_OFFSET, length);
      crc.reset();
      crc.update(bytes, 0, SAID_OFFSET + length);
      return crc.getValue() + 1;
    }
  }

  /** Nothing yet of a stream, which is -n for public stream n, else an owner. */
  public TakenOutputs(long streamId, String name) {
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

  /** So many had been said when the follower was last waited for; later ones may have missed it. */
  public void due(long number) {
    due = number;
  }

  /** Whether so many are there. Any thread. */
  public boolean hasAllDue() {
    return count() >= due;
  }

  /** Whether an output had to come. */
  boolean isDue(long number) {
    return number <= due;
  }

  public long streamId() {
    return streamId;
  }

  public String name() {
    return name;
  }

  /** How many different numbers were taken. Any thread. */
  long count() {
    return count.get();
  }

  /** The greatest number that was taken. */
  long last() {
    return checksums.size();
  }

  /** Of an output; {@link #NONE} if it was not taken. */
  long checksum(long number) {
    return number <= checksums.size() ? checksums.getLong((int) number - 1) : NONE;
  }

  long repeated() {
    return repeated;
  }

  /** Outputs that came behind a later one. */
  long outOfOrder() {
    return outOfOrder;
  }

  /** What went wrong, in words; null if nothing did. Any thread. */
  public String trouble() {
    return trouble;
  }
}
