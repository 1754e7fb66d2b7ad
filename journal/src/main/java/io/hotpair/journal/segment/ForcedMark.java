package io.hotpair.journal.segment;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment's FORCED file, whose 8 bytes hold the last sequence number that is known to be fsynced.
 * The mark is written after the fsync and is not fsynced itself, so it may be too low but is never
 * too high. After a power failure, the mark distinguishes corruption of fsynced records from the
 * expected loss of later records.
 */
public final class ForcedMark implements AutoCloseable {
  public static final String FILE_NAME = "FORCED";

  private final UnsafeBuffer mark;
  private final MappedByteBuffer mapped;

  private ForcedMark(MappedByteBuffer mapped) {
    this.mapped = mapped;
    mark = new UnsafeBuffer(mapped);
  }

  public static void create(Path segment) throws IOException {
    Files.write(segment.resolve(FILE_NAME), new byte[Long.BYTES]);
  }

  /** Opens a segment's mark. A missing mark is created with the value 0. */
  public static ForcedMark open(Path segment) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            segment.resolve(FILE_NAME),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      return new ForcedMark(channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES));
    }
  }

  /** Returns the last record that is known to be fsynced, or 0 if the segment has no mark. */
  public static long read(Path segment) throws IOException {
    Path file = segment.resolve(FILE_NAME);
    if (!Files.exists(file)) {
      return 0;
    }
    byte[] bytes = Files.readAllBytes(file);
    return bytes.length < Long.BYTES ? 0 : new UnsafeBuffer(bytes).getLong(0);
  }

  /** Raises the mark. The mark never decreases, even with concurrent threads or mappings. */
  public void raise(long sequence) {
    long known = mark.getLongVolatile(0);
    while (known < sequence && !mark.compareAndSetLong(0, known, sequence)) {
      known = mark.getLongVolatile(0);
    }
  }

  @Override
  public void close() {
    BufferUtil.free(mapped);
  }
}
