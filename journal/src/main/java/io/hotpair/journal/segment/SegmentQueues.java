package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.ChronicleStart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.rollcycles.SparseRollCycles;

/**
 * Configures Chronicle Queue for the journal. Each segment is one queue. The queue's clock never
 * advances, so the queue never rolls and has only one file. Entry i of that file is the segment's
 * first record plus i, unless the segment has packs.
 */
public final class SegmentQueues {
  static {
    ChronicleStart.ensure();
  }

  /**
   * Allows 2^34 entries and indexes every 1024th. Writes are cheap, and a seek scans at most 1023
   * entries.
   */
  private static final RollCycle ROLL_CYCLE = SparseRollCycles.LARGE_HOURLY_SPARSE;

  /** The maximum number of records in a segment. */
  public static final long MAX_RECORDS = ROLL_CYCLE.maxMessagesPerCycle();

  /** The number of entries between two entries that a tailer reaches without a scan. */
  static final int INDEX_SPACING = ROLL_CYCLE.defaultIndexSpacing();

  /** The number of file positions in each array of the index. */
  static final int INDEX_SLOTS = ROLL_CYCLE.defaultIndexCount();

  private static final TimeProvider NO_TIME = () -> 0L;

  private SegmentQueues() {}

  static ChronicleQueue writable(Path segment, int blockBytes) {
    return SingleChronicleQueueBuilder.single(segment.toFile())
        .rollCycle(ROLL_CYCLE)
        .timeProvider(NO_TIME)
        .blockSize(blockBytes)
        .checkInterrupts(false)
        .build();
  }

  /** Returns how many bytes Chronicle maps beyond the end of a block. */
  static int overlapBytes(int blockBytes) {
    return blockBytes / 4;
  }

  /**
   * Returns the maximum record length. A record must fit in the overlap, because it may begin at
   * the very end of a block.
   */
  public static int maxRecordLength(int blockBytes) {
    return overlapBytes(blockBytes) - 64;
  }

  /** Returns the file that holds a segment's records. */
  public static Path dataFile(Path segment) throws IOException {
    try (Stream<Path> files = Files.list(segment)) {
      List<Path> data =
          files.filter(f -> f.toString().endsWith(SingleChronicleQueue.SUFFIX)).toList();
      if (data.size() != 1) {
        throw JournalException.ofCorruption(
            segment + " has " + data.size() + " data files instead of one: restore it from a copy",
            null);
      }
      return data.get(0);
    }
  }
}
