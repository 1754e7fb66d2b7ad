package io.hotpair.benchmarks.trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A process's stamps of every {@link #EVERY}th operation, on the host's monotonic clock. The first
 * stamp of a point counts. Stamping allocates nothing; operations behind the capacity are left out.
 * Each point belongs to one thread.
 */
final class Stamps {
  static final int EVERY = 16;

  /** Row r has the stamps of operation r * {@link #EVERY}. */
  static final int ROWS = 1 << 17;

  private final long[] times = new long[Point.COUNT * ROWS];

  static boolean isSampled(long number) {
    return number > 0 && number % EVERY == 0;
  }

  void stamp(Point point, long number) {
    stamp(point, number, System.nanoTime());
  }

  /** Of one that is not sampled nothing is noted. */
  void stamp(Point point, long number, long atNs) {
    long row = number / EVERY;
    if (isSampled(number) && row < ROWS) {
      int index = (int) row * Point.COUNT + point.ordinal();
      if (times[index] == 0) {
        times[index] = atNs;
      }
    }
  }

  /** When an operation passed a point, or 0. */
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
