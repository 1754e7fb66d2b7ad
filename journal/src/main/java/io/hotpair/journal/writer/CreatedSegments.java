package io.hotpair.journal.writer;

import io.hotpair.journal.disk.Volume;
import io.hotpair.journal.segment.SegmentId;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Holds each new segment before it gets a record, and hands it from the owner thread to {@link
 * HeldSegments}. Does nothing until that class has begun to take them. Thread-safe.
 */
final class CreatedSegments implements AutoCloseable {
  private static final int MAX_ATTEMPTS = 20;

  /** The header, the mark, and Chronicle's data and metadata. */
  private static final int FILES = 4;

  private static final Pattern MISSING =
      Pattern.compile("No such file|has 0 data files|is missing");

  private final Volume volume;
  private final Map<SegmentId, HeldSegment> waiting = new ConcurrentHashMap<>();
  private volatile boolean isHolding;

  CreatedSegments(Volume volume) {
    this.volume = volume;
  }

  void startHolding() {
    isHolding = true;
  }

  boolean isHolding() {
    return isHolding;
  }

  /** Throws if something has already deleted one of the segment's files. */
  void hold(SegmentId id, Path directory) throws IOException {
    if (isHolding) {
      HeldSegment segment = new HeldSegment(id, directory);
      if (segment.fileCount() < FILES) {
        segment.close();
        throw new NoSuchFileException(directory.toString());
      }
      waiting.put(id, segment);
    }
  }

  /** Returns whether to make a segment again, because a deletion has caused the failure. */
  boolean mayRetry(Throwable failure, int attempts) {
    return isHolding
        && attempts < MAX_ATTEMPTS
        && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(
                cause ->
                    cause instanceof NoSuchFileException
                        || MISSING.matcher(String.valueOf(cause.getMessage())).find());
  }

  void restoreParent(Path directory) throws IOException {
    volume.createDirectories(directory.getParent());
  }

  /** Moves the segments up to an ordinal into the caller's table. */
  void takeUpTo(long ordinal, Map<SegmentId, HeldSegment> taken) {
    for (SegmentId id : waiting.keySet()) {
      if (id.ordinal() <= ordinal) {
        taken.put(id, waiting.remove(id));
      }
    }
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(waiting.values());
  }
}
