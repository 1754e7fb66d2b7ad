package io.hotpair.engine.internal.check;

import io.hotpair.engine.service.SnapshotOutput;
import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * How often each byte value occurs in a snapshot. Two instances with the same state have equal
 * counts, even if they iterate a hash map in different orders (S12).
 */
public final class ByteCounts {
  private final long[] counts = new long[1 << Byte.SIZE];

  public static ByteCounts of(Consumer<SnapshotOutput> writer, Runnable onFrame) {
    ByteCounts all = new ByteCounts();
    writer.accept((buffer, offset, length) -> {
      all.add(buffer, offset, length);
      onFrame.run();
    });
    return all;
  }

  void add(DirectBuffer buffer, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      counts[Byte.toUnsignedInt(buffer.getByte(i))]++;
    }
  }

  public boolean isSameAs(ByteCounts other) {
    return Arrays.equals(counts, other.counts);
  }

  long total() {
    return Arrays.stream(counts).sum();
  }
}
