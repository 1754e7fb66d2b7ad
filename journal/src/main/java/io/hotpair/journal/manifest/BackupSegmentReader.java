package io.hotpair.journal.manifest;

import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads and verifies the records of one segment of a backup. Not thread-safe. */
public final class BackupSegmentReader implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int MAX_RECORD_LENGTH =
      RecordLayout.recordLength(RecordFlyweight.MAX_PAYLOAD_LENGTH);

  private final Path backup;
  private final Segment segment;
  private final String name;
  private final CheckedInputStream file;
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_BYTES]);

  /** Created with the first record, because the constructor of the gzip stream already reads. */
  private DataInputStream records;

  private long next;

  public BackupSegmentReader(Path backup, Segment segment) throws IOException {
    this.backup = backup;
    this.segment = segment;
    name = segment.name();
    segment.requirePresent(backup);
    file = new CheckedInputStream(Files.newInputStream(backup.resolve(name)), new CRC32C());
    next = segment.first();
  }

  public Segment segment() {
    return segment;
  }

  public String name() {
    return name;
  }

  public boolean hasNext() {
    return next <= segment.last();
  }

  /** Returns roughly how many bytes of the file were read. */
  public long position() {
    double records = segment.last() - segment.first() + 1.0;
    return (long) ((next - segment.first()) / records * segment.length());
  }

  /**
   * Points the flyweight at the next record. Reading the last record also verifies the whole file.
   */
  public void readInto(RecordFlyweight record) throws IOException {
    try {
      int length = readRecord();
      RecordCheck check = record.wrap(buffer, 0, length).verify();
      if (check != RecordCheck.OK || record.sequence() != next) {
        throw segment.corrupt(backup, "record " + next + " is invalid", null);
      }
    } catch (ZipException | EOFException e) {
      throw segment.corrupt(backup, "record " + next + " cannot be decompressed", e);
    }
    if (next == segment.last()) {
      file.transferTo(OutputStream.nullOutputStream());
      segment.requireChecksum(backup, file.getChecksum().getValue());
    }
    next++;
  }

  private int readRecord() throws IOException {
    if (records == null) {
      records =
          new DataInputStream(
              new BufferedInputStream(new GZIPInputStream(file, BUFFER_BYTES), BUFFER_BYTES));
    }
    int length = Integer.reverseBytes(records.readInt());
    if (length < RecordLayout.PAYLOAD_OFFSET || length > MAX_RECORD_LENGTH) {
      throw segment.corrupt(backup, "record " + next + " has an invalid length", null);
    }
    if (length > buffer.capacity()) {
      buffer.wrap(new byte[length]);
    }
    records.readFully(buffer.byteArray(), 0, length);
    return length;
  }

  @Override
  public void close() throws IOException {
    (records == null ? file : records).close();
  }
}
