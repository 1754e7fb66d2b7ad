package io.hotpair.journal.segment;

import io.hotpair.journal.disk.DurableFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The directories in which a node copies its deleted segments. Another process reads segments by
 * name, so it needs these to tell a deletion from pruning or damage.
 */
public final class RewriteDrafts {
  private static final String PREFIX = DurableFiles.ASIDE_PREFIX + "rewritten-";
  private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A node notices a deletion within 100 ms, and then creates a spare segment. */
  private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A crash can leave a draft. */
  private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

  private RewriteDrafts() {}

  /** Returns the directory for a segment's copies. A restart deletes it. */
  public static Path of(Path segment) {
    return segment.resolveSibling(PREFIX + segment.getFileName());
  }

  /** Gives a running node the time to write the deleted segments of a journal again. */
  public static void await(Path journalDirectory) {
    await(journalDirectory, System::nanoTime, LockSupport::parkNanos);
  }

  static void await(Path journalDirectory, LongSupplier clock, LongConsumer park) {
    long startNs = clock.getAsLong();
    long seenNs = startNs;
    for (long nowNs = startNs;
        nowNs - seenNs < QUIET_NS
            && nowNs - startNs < TIMEOUT_NS
            && !Thread.currentThread().isInterrupted();
        nowNs = clock.getAsLong()) {
      if (hasDraft(journalDirectory)) {
        seenNs = nowNs;
      }
      park.accept(POLL_NS);
    }
  }

  private static boolean hasDraft(Path journalDirectory) {
    File segments = new SegmentStore(journalDirectory).directory().toFile();
    String[] drafts = segments.list((parent, name) -> name.startsWith(PREFIX));
    return drafts != null && drafts.length > 0;
  }
}
