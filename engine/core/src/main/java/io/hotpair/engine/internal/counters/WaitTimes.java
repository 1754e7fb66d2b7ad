package io.hotpair.engine.internal.counters;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fixed-bucket histogram of the operation latencies that a node measures while it is primary. The
 * histogram is stored in a small file in the media driver's directory, because Aeron has too few
 * counters for all buckets. One thread writes the file without allocating, and other processes read
 * it.
 */
public final class WaitTimes implements AutoCloseable {
  private static final long[] BOUNDS_US = {
    50,
    100,
    200,
    500,
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    1_000_000,
    2_000_000,
    5_000_000,
    10_000_000
  };

  /** The number of buckets. The last bucket counts latencies above the highest bound. */
  private static final int BUCKETS = BOUNDS_US.length + 1;

  private static final int LENGTH = (BUCKETS + 1) * Long.BYTES;

  private final Path file;
  private final MappedByteBuffer mapped;
  private final UnsafeBuffer counts;

  private WaitTimes(Path file, MappedByteBuffer mapped) {
    this.file = file;
    this.mapped = mapped;
    counts = new UnsafeBuffer(mapped);
  }

  /**
   * A reading of the histogram.
   *
   * @param counts the number of operations in each bucket; the last bucket counts those above the
   *     highest bound
   * @param sumNs the sum of all latencies
   */
  public record Counted(long[] counts, long sumNs) {}

  /** Returns a bucket's upper bound in seconds, which is infinite for the last bucket. */
  public static double boundSeconds(int bucket) {
    return bucket < BOUNDS_US.length
        ? BOUNDS_US[bucket] / (double) TimeUnit.SECONDS.toMicros(1)
        : Double.POSITIVE_INFINITY;
  }

  /**
   * Returns the histogram file of a process, such as node-0, in its media driver's directory. The
   * group is empty unless several components share the driver.
   */
  private static Path fileOf(Path counters, String name, String group) {
    return counters.resolve("hotpair-waits-" + name + (group.isEmpty() ? "" : "-" + group));
  }

  /** Creates an empty histogram, replacing any existing file. */
  public static WaitTimes create(Path counters, String name, String group) throws IOException {
    Path file = fileOf(counters, name, group);
    Files.deleteIfExists(file);
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      return new WaitTimes(file, channel.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH));
    }
  }

  /** Records the latency of one operation. */
  public void add(long ns) {
    long us = TimeUnit.NANOSECONDS.toMicros(ns);
    int bucket = 0;
    while (bucket < BOUNDS_US.length && us > BOUNDS_US[bucket]) {
      bucket++;
    }
    increase(bucket, 1);
    increase(BUCKETS, ns);
  }

  private void increase(int index, long by) {
    int offset = index * Long.BYTES;
    counts.putLongRelease(offset, counts.getLong(offset) + by);
  }

  /** Reads another process's histogram. */
  public static Counted read(Path counters, String name, String group) throws IOException {
    UnsafeBuffer buffer = new UnsafeBuffer(Files.readAllBytes(fileOf(counters, name, group)));
    if (buffer.capacity() != LENGTH) {
      throw new IOException("it has " + buffer.capacity() + " bytes instead of " + LENGTH);
    }
    long[] counts = new long[BUCKETS];
    for (int i = 0; i < BUCKETS; i++) {
      counts[i] = buffer.getLong(i * Long.BYTES);
    }
    return new Counted(counts, buffer.getLong(BUCKETS * Long.BYTES));
  }

  @Override
  public void close() throws IOException {
    BufferUtil.free(mapped);
    Files.deleteIfExists(file);
  }
}
