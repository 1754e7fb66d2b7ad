package io.hotpair.benchmarks.trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * One process's timestamps for every {@link #EVERY}th operation, from the host's monotonic clock.
 * Only the first timestamp for each point is kept, and operations beyond the capacity are ignored.
 * Recording does not allocate. Each point must be written by only one thread.
 */
final class Stamps {
  static final int EVERY = 16;

  /** The capacity in rows. Row r holds the timestamps of operation r * {@link #EVERY}. */
  static final int ROWS = 1 << 17;

  private final long[] times = new long[Point.COUNT * ROWS];

  static boolean isSampled(long number) {
    return number > 0 && number % EVERY == 0;
  }

  void stamp(Point point, long number) {
    stamp(point, number, System.nanoTime());
  }

  /** Records a timestamp if the operation is sampled. */
  void stamp(Point point, long number, long atNs) {
    long row = number / EVERY;
    if (isSampled(number) && row < ROWS) {
      int index = (int) row * Point.COUNT + point.ordinal();
      if (times[index] == 0) {
        times[index] = atNs;
      }
    }
  }

  /** Returns the time at which a row's operation passed a point, or 0 if none was recorded. */
  long at(Point point, long row) {
    return times[(int) row * Point.COUNT + point.ordinal()];
  }

  void write(Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(times.length * Long.BYTES);
    bytes.asLongBuffer().put(times);
    Files.write(file, bytes.array());
  }

  static Stamps read(Path file) throws IOException {
    Stamps stamps = new Stamps();
    ByteBuffer.wrap(Files.readAllBytes(file)).asLongBuffer().get(stamps.times);
    return stamps;
  }
}
