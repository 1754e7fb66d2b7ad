package io.hotpair.journal.segment;

import io.hotpair.journal.disk.NativeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.CloseHelper;

/**
 * Fsyncs a segment's data file and maintains its {@link ForcedMark}. Thread-safe.
 *
 * <p>One descriptor stays open from before the first append until after the last fsync. The kernel
 * reports a failed write once to each open descriptor, and then treats the page as clean. A
 * descriptor that is opened later would never see the error.
 */
public final class SegmentFile implements AutoCloseable {
  private final WriteErrors errors;
  private final ForcedMark forced;

  /** Used on Linux. Unlike a FileChannel, this file is not closed by an interrupt. */
  private final NativeFile file;

  /** Used on other platforms. */
  private final FileChannel channel;

  private long forcedTo = -1;
  private boolean isClosed;

  /** Whether an unchecked exception has ended an fsync, whose part no later tail includes. */
  private boolean isTailSkipped;

  /** The part of the file that has been appended since the last fsync. */
  interface Tail {
    /** Fsyncs only that part, or returns false if the caller must fsync the whole file. */
    boolean tryForce() throws IOException;
  }

  private SegmentFile(WriteErrors errors, ForcedMark forced, NativeFile file, FileChannel channel) {
    this.errors = errors;
    this.forced = forced;
    this.file = file;
    this.channel = channel;
  }

  /** Opens a segment's data file and mark. No files are left open if this fails. */
  static SegmentFile open(Path segment, WriteErrors errors) throws IOException {
    Path data = SegmentQueues.dataFile(segment);
    ForcedMark forced = ForcedMark.open(segment);
    try {
      return NativeFile.isSupported()
          ? new SegmentFile(errors, forced, NativeFile.open(data), null)
          : new SegmentFile(errors, forced, null, FileChannel.open(data, StandardOpenOption.WRITE));
    } catch (IOException e) {
      forced.close();
      throw e;
    }
  }

  /**
   * Fsyncs the file and raises the mark.
   *
   * @param sequence the last record that is known to be in the file.
   * @return false if the file is already closed. Its records have then been either fsynced or
   *     superseded.
   * @throws IOException if the fsync fails, or if an earlier write to this journal failed.
   */
  public boolean force(long sequence) throws IOException {
    return force(sequence, () -> false);
  }

  private synchronized boolean force(long sequence, Tail tail) throws IOException {
    if (isClosed) {
      return false;
    }
    errors.requireNone();
    try {
      if (file == null) {
        channel.force(false);
      } else {
        boolean wasTailSkipped = isTailSkipped;
        isTailSkipped = true;
        if (!tail.tryForce() || wasTailSkipped) {
          file.force();
        }
        isTailSkipped = false;
      }
    } catch (IOException e) {
      throw errors.onError(e);
    }
    forced.raise(sequence);
    forcedTo = Math.max(forcedTo, sequence);
    return true;
  }

  /** Like {@link #force}, but skips the fsync if another one has covered the record meanwhile. */
  synchronized boolean forceUnlessDone(long sequence, Tail tail) throws IOException {
    if (isClosed || sequence > forcedTo) {
      return force(sequence, tail);
    }
    errors.requireNone();
    return true;
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      CloseHelper.closeAll(forced, file, channel);
    }
  }
}
