package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.ChronicleStart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.wire.Wires;

/**
 * Checks the start of a segment's {@code metadata.cq4t} before Chronicle Queue opens it. Chronicle
 * mistakes a corrupt header for a failure to lock the file: it retries for ten seconds on every
 * open, and then blames the lock.
 */
final class QueueMetadata {
  static {
    ChronicleStart.ensure();
  }

  /** The field name "header" in Chronicle's binary wire format. */
  private static final byte[] FIRST_FIELD = {(byte) 0xB9, 6, 'h', 'e', 'a', 'd', 'e', 'r'};

  private static final int START_LENGTH = Integer.BYTES + FIRST_FIELD.length;
  private static final int MAX_HEADER_LENGTH = 64 << 10;

  private QueueMetadata() {}

  /**
   * Checks the metadata header of a segment.
   *
   * @param isWritable true if the queue is being opened for writing, which fills in an empty
   *     header.
   * @throws JournalException if the header is corrupt.
   */
  static void check(Path segment, boolean isWritable) {
    Path file = segment.resolve(SingleChronicleQueue.QUEUE_METADATA_FILE);
    byte[] start;
    try (InputStream content = Files.newInputStream(file)) {
      start = content.readNBytes(START_LENGTH);
    } catch (NoSuchFileException e) {
      return; // Chronicle creates the file, or reads the queue without it
    } catch (IOException e) {
      throw new JournalException(file + " cannot be read: " + e, e);
    }
    if (start.length < START_LENGTH) {
      return; // Chronicle treats this like a missing file
    }
    int header = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt();
    boolean isValid =
        Wires.isReadyMetaData(header)
            && Wires.lengthOf(header) > FIRST_FIELD.length
            && Wires.lengthOf(header) <= MAX_HEADER_LENGTH
            && Arrays.equals(
                start, Integer.BYTES, START_LENGTH, FIRST_FIELD, 0, FIRST_FIELD.length);
    if (!isValid && !(isWritable && header == 0)) {
      throw JournalException.ofCorruption(
          file
              + " is corrupt, so the segment cannot be opened. The file holds no records: stop the"
              + " node, and replace the file with a copy from another segment.",
          null);
    }
  }
}
