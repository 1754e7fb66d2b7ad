package io.hotpair.engine.backup;

import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.record.RecordFlyweight;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/** Compresses the records of one log into new segments of a backup. */
final class SegmentWriter implements AutoCloseable {
  /**
   * The target size of a segment. It is small enough to find a record quickly, and large enough to
   * keep the manifest short.
   */
  static final long TARGET_BYTES = 32 << 20;

  private static final int BUFFER_BYTES = 16 << 10;

  private final BackupStore store;
  private final Log log;
  private final List<Segment> segments;
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private @Nullable OpenSegment open;

  /** Creates a writer that adds each finished segment to {@code segments}. */
  SegmentWriter(BackupStore store, Log log, List<Segment> segments) {
    this.store = store;
    this.log = log;
    this.segments = segments;
  }

  void append(RecordFlyweight record) throws IOException {
    if (open != null && (record.sequence() != open.last + 1 || open.isFull())) {
      finish();
    }
    if (open == null) {
      open = new OpenSegment(record);
    }
    open.append(record);
  }

  /** Publishes the segment that is being written. */
  void finish() throws IOException {
    if (open != null) {
      segments.add(open.publish());
      close();
    }
  }

  @Override
  public void close() throws IOException {
    OpenSegment closing = open;
    open = null;
    if (closing != null) {
      closing.gzip.release();
      closing.draft.close();
    }
  }

  private final class OpenSegment {
    private final DraftFile draft;
    private final FastGzip gzip;
    private final OutputStream out;
    private final long first;
    private final long firstNs;
    private long last;
    private long lastNs;
    private long recordBytes;

    OpenSegment(RecordFlyweight record) throws IOException {
      draft = store.newFile(log.directory());
      try {
        gzip = new FastGzip(draft);
      } catch (IOException e) {
        CloseHelper.quietClose(draft);
        throw e;
      }
      out = new BufferedOutputStream(gzip, BUFFER_BYTES);
      first = record.sequence();
      firstNs = record.timestampNs();
    }

    boolean isFull() {
      return draft.length() >= TARGET_BYTES;
    }

    void append(RecordFlyweight record) throws IOException {
      frame.putInt(0, record.length(), ByteOrder.LITTLE_ENDIAN);
      frame.putBytes(Integer.BYTES, record.buffer(), record.offset(), record.length());
      out.write(frame.byteArray(), 0, Integer.BYTES + record.length());
      last = record.sequence();
      lastNs = record.timestampNs();
      recordBytes += record.length();
    }

    Segment publish() throws IOException {
      out.flush();
      gzip.finish();
      Segment segment =
          new Segment(
              log, first, last, firstNs, lastNs, recordBytes, draft.length(), draft.checksum());
      store.publish(draft, segment);
      return segment;
    }
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }

    /**
     * Frees the compressor's native memory. Unlike {@code close}, this method writes nothing, so it
     * also works on a full disk.
     */
    void release() {
      def.end();
    }
  }
}
