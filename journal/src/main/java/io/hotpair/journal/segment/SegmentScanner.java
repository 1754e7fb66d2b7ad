package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.ChronicleStart;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import net.openhft.chronicle.wire.Wires;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads and verifies every record in a segment's data file. The scanner uses neither Chronicle nor
 * a memory mapping, so corrupt data cannot crash it.
 *
 * <p>Each entry is a length word followed by that many bytes, padded to a multiple of 4. A length
 * word that is 0 or marked incomplete ends the data. An entry holds a record, or a pack of records.
 */
public final class SegmentScanner implements AutoCloseable {
  static {
    ChronicleStart.ensure();
  }

  private static final int WINDOW_BYTES = 1 << 20;
  private static final int HEADER_BYTES = Integer.BYTES;
  private static final byte[] ZEROS = new byte[4096];

  private final Path segment;
  private final FileChannel file;
  private final RecordFlyweight candidate = new RecordFlyweight();
  private UnsafeBuffer window = new UnsafeBuffer(new byte[WINDOW_BYTES]);
  private long windowPosition;
  private int windowLength;
  private long position;
  private long nextSequence;
  private RecordCheck check = RecordCheck.OK;
  private boolean isRecordAfterHole;

  private final EntryReader entry = new EntryReader();

  /** The file position after the entry that is being read. */
  private long entryEnd;

  /** True until the first record, which may be in the middle of a pack, has been read. */
  private boolean isStarting = true;

  /** True once a running node has appended a record since this scanner was opened. */
  private boolean isGrowing;

  public SegmentScanner(Path dataFile, long firstSequence) throws IOException {
    this(dataFile, firstSequence, 0);
  }

  /**
   * Creates a scanner that starts at the given record, which is in the entry at the given file
   * position.
   */
  SegmentScanner(Path dataFile, long sequence, long position) throws IOException {
    segment = dataFile.getParent();
    file = FileChannel.open(dataFile, StandardOpenOption.READ);
    nextSequence = sequence;
    this.position = position;
  }

  /**
   * Moves to the next record and adds it to the epoch table.
   *
   * @return false if no intact record follows. {@link #check()} gives the reason.
   */
  public boolean next(EpochTable epochs) throws IOException {
    if (step(epochs)) {
      return true;
    }
    if (check != RecordCheck.OK) {
      // A running node may have completed the record during the read, so read it again.
      windowLength = 0;
      return step(epochs);
    }
    return false;
  }

  private boolean step(EpochTable epochs) throws IOException {
    check = RecordCheck.OK;
    if (entry.remaining() == 0 && !readEntry()) {
      return false;
    }
    if (!entry.next()) {
      check = RecordCheck.WRONG_LENGTH;
      return false;
    }
    RecordFields record = entry.fields();
    if (record.sequence() != nextSequence || record.epoch() < epochs.lastEpoch()) {
      check = RecordCheck.WRONG_SCHEMA;
      entry.clear();
      return false;
    }
    try {
      epochs.onRecord(record.epoch(), nextSequence);
    } catch (IllegalArgumentException e) {
      throw JournalException.ofDamage(
          nextSequence, segment, "it does not continue the segment's epoch table", e);
    }
    nextSequence++;
    isStarting = false;
    if (entry.remaining() <= 0) {
      position = entryEnd;
    }
    return true;
  }

  /** Loads the next entry. Returns false if there is no intact entry. */
  private boolean readEntry() throws IOException {
    while (load(position, HEADER_BYTES)) {
      int header = window.getInt(at(position));
      if (header == 0 || Wires.isNotComplete(header)) {
        return false;
      }
      int length = Wires.lengthOf(header);
      entryEnd = BitUtil.align(position + HEADER_BYTES + length, HEADER_BYTES);
      if (!Wires.isReadyMetaData(header)) {
        check = verify(position, length);
        if (isStarting) {
          entry.skipTo(nextSequence);
        }
        return check == RecordCheck.OK;
      }
      position = entryEnd;
    }
    return false;
  }

  /**
   * Moves to the next record, like {@link #next}. If there is none, searches the rest of the file
   * for a later record, which would indicate a hole.
   *
   * <p>A running node may append both records during that search, so the method then tries the next
   * record again. It stops searching once it has seen the file grow. The search can take longer
   * than the interval between two appends, so the scan would otherwise never end.
   *
   * @return false if no intact record follows. See {@link #check()} and {@link
   *     #isRecordAfterHole()}.
   */
  boolean nextOfLive(EpochTable epochs) throws IOException {
    isRecordAfterHole = false;
    if (next(epochs)) {
      return true;
    }
    if (!isGrowing) {
      isRecordAfterHole = hasRecordAfterHole();
      windowLength = 0;
      isGrowing = next(epochs);
      return isGrowing;
    }
    windowLength = 0; // a later call sees what was appended meanwhile
    return false;
  }

  /** Returns whether {@link #nextOfLive} found an intact record after a hole. */
  boolean isRecordAfterHole() {
    return isRecordAfterHole;
  }

  private boolean hasRecordAfterHole() throws IOException {
    long size = file.size();
    int least = HEADER_BYTES + RecordLayout.PAYLOAD_OFFSET;
    long at = position;
    while (at + least <= size && load(at, least)) {
      long zeros = zerosFrom(at);
      if (zeros == 0 && isLaterRecord(at)) {
        return true;
      }
      at += Math.max(zeros, HEADER_BYTES);
    }
    return false;
  }

  private boolean isLaterRecord(long at) throws IOException {
    int header = window.getInt(at(at));
    int length = Wires.lengthOf(header);
    boolean isIntact =
        !Wires.isNotComplete(header)
            && (looksLikePack(at, length) || looksLikeRecord(at, length))
            && verify(at, length) == RecordCheck.OK;
    entry.clear();
    return isIntact && entry.firstSequence() > nextSequence;
  }

  /**
   * Returns the number of consecutive zero bytes at a position in the window, rounded down to whole
   * length words. After the last record, the file is mostly zeros.
   */
  private int zerosFrom(long at) {
    int from = at(at);
    int to = from;
    int differs = -1;
    while (to < windowLength && differs < 0) {
      int end = Math.min(to + ZEROS.length, windowLength);
      differs = Arrays.mismatch(window.byteArray(), to, end, ZEROS, 0, end - to);
      to = differs < 0 ? end : to + differs;
    }
    return (to - from) / HEADER_BYTES * HEADER_BYTES;
  }

  private boolean looksLikePack(long at, int length) {
    return length <= PackLayout.MAX_LENGTH
        && PackLayout.isPack(window, at(at) + HEADER_BYTES, length);
  }

  private boolean looksLikeRecord(long at, int length) {
    candidate.wrap(window, at(at) + HEADER_BYTES, RecordLayout.PAYLOAD_OFFSET);
    return length >= RecordLayout.PAYLOAD_OFFSET
        && candidate.payloadLength() == length - RecordLayout.PAYLOAD_OFFSET;
  }

  /** Verifies an entry, and loads it into {@link #entry}. */
  private RecordCheck verify(long at, int length) throws IOException {
    int needed = HEADER_BYTES + length;
    // Check the length against the file size before allocating, because the length may be corrupt.
    if (!isLoaded(at, needed) && (at + needed > file.size() || !load(at, needed))) {
      return RecordCheck.WRONG_LENGTH;
    }
    return entry.load(window, at(at) + HEADER_BYTES, length);
  }

  private int at(long filePosition) {
    return (int) (filePosition - windowPosition);
  }

  private boolean isLoaded(long from, int length) {
    return from >= windowPosition && from + length <= windowPosition + windowLength;
  }

  private boolean load(long from, int length) throws IOException {
    if (isLoaded(from, length)) {
      return true;
    }
    if (length > window.capacity()) {
      window = new UnsafeBuffer(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
    }
    ByteBuffer bytes = ByteBuffer.wrap(window.byteArray());
    windowPosition = from;
    windowLength = 0;
    while (bytes.hasRemaining()) {
      int read = file.read(bytes, from + windowLength);
      if (read < 0) {
        break;
      }
      windowLength += read;
    }
    return length <= windowLength;
  }

  /** Returns the current record, which is valid until the scanner moves. */
  RecordFlyweight record() {
    return entry.record();
  }

  RecordFields fields() {
    return entry.fields();
  }

  /** Returns why the scan stopped. OK means that it reached the end of the data. */
  RecordCheck check() {
    return check;
  }

  /** Returns the current byte position in the file. */
  public long position() {
    return position;
  }

  /** Returns the sequence number that the next record must have. */
  public long nextSequence() {
    return nextSequence;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
