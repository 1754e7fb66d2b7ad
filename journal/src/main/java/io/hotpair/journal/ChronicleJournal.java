package io.hotpair.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The journal of a node on its own disk: a directory of segments, each a Chronicle Queue that only
 * the process that made it appends to. See the module's README for the layout.
 *
 * <p>Threads are as {@link Journal} says. Appending allocates nothing in the steady state.
 */
public final class ChronicleJournal implements Journal {
  private final Context context;
  private final LockFile lock;
  private final WritableSegments segments;
  private final DiskFailures failures;
  private final EpochTable epochs;
  private volatile EpochTable publishedEpochs;
  private final int maxRecordLength;
  private final RollPlan rollPlan;
  private final long incarnation;
  private final boolean gaveUpRecords;
  private final boolean hasLostWrites;
  private final AtomicLong lastSequence;
  private final CorruptRecord corrupt = new CorruptRecord();
  private final AtomicLong appendedBytes = new AtomicLong();
  private final AtomicLong appendedRecords = new AtomicLong();

  /** Made once, as each record may be forced. */
  private final DiskFailures.DiskWork forceAll = this::forceAll;

  private ChronicleJournal(Context context, LockFile lock) throws IOException {
    this.context = context;
    this.lock = lock;
    maxRecordLength = context.maxRecordLength();
    rollPlan = new RollPlan(context.segmentMaxRecords, context.segmentTargetBytes);
    SegmentStore store = new SegmentStore(context.directory);
    new NodeIdentity(context.clusterName, context.nodeId)
        .claim(context.directory, !store.list().isEmpty());
    store.prepare();
    WriteErrors writeErrors = new WriteErrors(context.directory);
    failures = new DiskFailures(context.directory, writeErrors);
    new FoundFiles(store, writeErrors).settle();
    Recovery recovery = Recovery.of(store, store.list());
    epochs = recovery.epochs();
    publishedEpochs = epochs.copy();
    gaveUpRecords = recovery.holeAtEnd();
    lastSequence = new AtomicLong(recovery.lastSequence());
    if (lastSequence() == 0) {
      Membership.leaveIfUnused(context.directory);
    }
    segments =
        new WritableSegments(
            store,
            recovery.segments(),
            context.blockBytes,
            context.minFreeBytes,
            context.archiveDirectory,
            writeErrors);
    segments.forceFound(lastSequence());
    incarnation = new IncarnationFile(context.directory).next();
    segments.begin(epochs, lastSequence());
    rollPlan.onSegment(lastSequence() + 1);
    writeErrors.forgetOld();
    hasLostWrites = writeErrors.areNoted();
  }

  /**
   * Opens a node's journal, or creates it. What is found is forced to the disk before this returns.
   *
   * @param context settings; they are checked here.
   * @return the journal.
   * @throws JournalException if the directory is another node's, is open elsewhere, is damaged, or
   *     the disk refuses.
   * @throws IllegalArgumentException if a setting is wrong.
   */
  public static ChronicleJournal open(Context context) {
    context.conclude();
    Path directory = context.directory;
    LockFile lock = null;
    try {
      DurableFiles.createDirectories(directory);
      lock = DirectoryLock.acquire(directory);
      SetAside.carryOut(directory);
      return new ChronicleJournal(context, lock);
    } catch (IOException e) {
      CloseHelper.quietClose(lock);
      String wayOut = new WriteErrors(directory).wayOut();
      throw new JournalException("cannot open the journal " + directory + ": " + e + wayOut, e);
    } catch (JournalException e) {
      CloseHelper.quietClose(lock);
      throw e;
    } catch (RuntimeException | AssertionError | InternalError e) {
      CloseHelper.quietClose(lock);
      throw new JournalException("cannot open the journal " + directory + ": " + e, e);
    }
  }

  /**
   * The file that this process has locked while the journal is open.
   *
   * @return the file.
   */
  public Path lockFile() {
    return context.directory.resolve(DirectoryLock.FILE_NAME);
  }

  /**
   * Which start of the node this is.
   *
   * @return a number greater than that of every opening of this directory before. The incarnation
   *     with which the node takes part comes from the watchdog, and is greater still.
   */
  public long incarnation() {
    return incarnation;
  }

  /**
   * Whether this opening gave up records behind a hole, as a loss of power leaves them; none of
   * them had been forced.
   *
   * @return true if so.
   */
  public boolean gaveUpRecords() {
    return gaveUpRecords;
  }

  /**
   * Whether the disk has refused something that was written to this journal since the host started.
   * That counts as a loss of power: records that were appended, and not forced, may be gone.
   *
   * @return true if so.
   */
  public boolean hasLostWrites() {
    return hasLostWrites;
  }

  @Override
  public long firstSequence() {
    return segments.map().firstSequence();
  }

  @Override
  public long lastSequence() {
    return lastSequence.getAcquire();
  }

  @Override
  public EpochTable epochs() {
    return epochs;
  }

  @Override
  public void append(DirectBuffer buffer, int offset, int length) {
    failures.requireUsable();
    if (length < RecordLayout.PAYLOAD_OFFSET || length > maxRecordLength) {
      throw new IllegalArgumentException(
          "the record has "
              + length
              + " bytes, but must have "
              + RecordLayout.PAYLOAD_OFFSET
              + " to "
              + maxRecordLength);
    }
    long epoch = buffer.getLong(offset + RecordLayout.EPOCH_OFFSET, ByteOrder.LITTLE_ENDIAN);
    long sequence = buffer.getLong(offset + RecordLayout.SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    long last = lastSequence.getPlain();
    if (sequence != last + 1) {
      throw new IllegalArgumentException("record " + sequence + " does not follow " + last);
    }
    if (epoch <= 0 || epoch < epochs.lastEpoch()) {
      throw new IllegalArgumentException(
          "epoch " + epoch + " of record " + sequence + " is below " + epochs.lastEpoch());
    }
    rollIfDue(sequence);
    write(buffer, offset, length, sequence);
    rollPlan.onAppended(sequence, length);
    boolean isNewEpoch = epoch != epochs.lastEpoch();
    epochs.onRecord(epoch, sequence);
    if (isNewEpoch) {
      publishedEpochs = epochs.copy();
    }
    appendedBytes.setRelease(appendedBytes.getPlain() + length);
    appendedRecords.setRelease(appendedRecords.getPlain() + 1);
    lastSequence.setRelease(sequence);
  }

  private void write(DirectBuffer buffer, int offset, int length, long sequence) {
    try {
      segments.append(buffer, offset, length);
    } catch (JournalException e) {
      throw failures.fail(e);
    } catch (RuntimeException | AssertionError | InternalError e) {
      // A mapped page that the disk has no room for shows as an InternalError.
      throw failures.fail("append record " + sequence, e);
    }
  }

  @Override
  public void cut(long sequence) {
    failures.requireUsable();
    long last = lastSequence();
    if (sequence < firstSequence() - 1 || sequence > last) {
      throw new IllegalArgumentException(
          "cannot truncate to " + sequence + ": records are " + firstSequence() + " to " + last);
    }
    if (sequence == last) {
      return;
    }
    // First, so that a cursor which sees the new segments never looks for more than they hold.
    lastSequence.setRelease(sequence);
    epochs.cut(sequence);
    corrupt.onTruncated(sequence);
    publishedEpochs = epochs.copy();
    failures.shield("truncate to " + sequence, () -> segments.cut(epochs, sequence));
    rollPlan.onSegment(sequence + 1);
  }

  private void rollIfDue(long sequence) {
    if (rollPlan.mustRoll(sequence)) {
      roll();
    } else if (rollPlan.shouldRoll(sequence)) {
      if (segments.isNextReady(epochs, sequence - 1)) {
        roll();
      } else {
        rollPlan.postpone(sequence);
      }
    }
  }

  private void roll() {
    failures.shield("begin a segment", () -> segments.roll(epochs, lastSequence()));
    rollPlan.onSegment(lastSequence() + 1);
  }

  /**
   * Asks for a new segment to begin within the next few records, so that the current one can be
   * pruned. It takes effect only while {@link #maintain} is being called. Any thread.
   */
  public void rollSoon() {
    rollPlan.request();
  }

  /**
   * Does what would hold the owner up: makes the next segment ahead of its time, forces those
   * before the one that is appended to, removes those that a cut left without records, closes the
   * files of cursors that were closed (which do it themselves until this is called once). Any
   * thread but the owner's, one at a time, ten times a second or so.
   *
   * @throws JournalException if the disk is full, though nothing may be appended: who takes nothing
   *     more because of that would else stand in the way of a node that has room.
   */
  public void maintain() {
    RollPlan.Next next = rollPlan.next();
    boolean isNear = lastSequence() >= next.prepareAt();
    beside(
        "create its next segment",
        () -> segments.maintain(publishedEpochs, next.firstSequence(), isNear));
  }

  /**
   * Why the last call of {@link #maintain} could not create the next segment. The journal remains
   * usable: the owner creates that segment itself when it needs it. Any thread.
   *
   * @return the cause, or null if there was no such failure.
   */
  public Exception preallocationFailure() {
    return segments.preallocationFailure();
  }

  /**
   * Lists the segments with their sizes. It reads the disk: any thread but the owner's.
   *
   * @return the segments, oldest first; the last one is being appended to.
   */
  public List<SegmentUsage> usage() {
    return segments.usage(lastSequence());
  }

  /** Does work beside the owner, whose journal a refusal here does not end by itself. */
  private void beside(String what, DiskFailures.DiskWork work) {
    try {
      work.run();
    } catch (IOException | UncheckedIOException e) {
      throw new JournalException("journal " + context.directory + " cannot " + what + ": " + e, e);
    }
  }

  @Override
  public void force() {
    failures.requireUsable();
    failures.shield("force", forceAll);
  }

  private void forceAll() throws IOException {
    segments.force(lastSequence());
  }

  @Override
  public void forceUpTo(long sequence) {
    beside("be fsynced to record " + sequence, () -> segments.forceUpTo(sequence));
  }

  /**
   * Forces all that is appended by now, committed or not, beside the owner, which goes on
   * appending. Any thread but the owner's.
   *
   * @return the last sequence that was forced.
   * @throws JournalException if the disk refuses.
   */
  public long forceAppended() {
    try {
      return segments.forceAppended(this::lastSequence);
    } catch (IOException e) {
      throw new JournalException("journal " + context.directory + " cannot be fsynced: " + e, e);
    }
  }

  /**
   * How many records were appended since the journal was opened, those that were cut since too: a
   * number that never falls. Any thread may call it.
   *
   * @return records.
   */
  public long appendedRecords() {
    return appendedRecords.getAcquire();
  }

  @Override
  public long appendedBytes() {
    return appendedBytes.getAcquire();
  }

  @Override
  public void prune(long upToSequence) {
    beside("prune old segments", () -> segments.prune(Math.min(upToSequence, lastSequence())));
  }

  @Override
  public void resetTo(EpochTable history) {
    failures.requireUsable();
    if (history.lastSequence() <= lastSequence()) {
      throw new IllegalArgumentException(
          "a snapshot up to record "
              + history.lastSequence()
              + " is not ahead of this journal, which holds "
              + firstSequence()
              + " to "
              + lastSequence());
    }
    failures.shield(
        "continue after record " + history.lastSequence(), () -> segments.beginAnew(history));
    rollPlan.onSegment(history.lastSequence() + 1);
    epochs.resetTo(history);
    publishedEpochs = epochs.copy();
    lastSequence.setRelease(history.lastSequence());
  }

  @Override
  public JournalCursor cursor(long fromSequence) {
    return new SegmentCursor(segments.view(this::lastSequence), fromSequence, corrupt::add);
  }

  @Override
  public JournalException corruption() {
    return corrupt.within(this);
  }

  /**
   * Makes a helper that has pages made ready ahead of the appends. Run it on a thread that may be
   * slow, until the journal is closed.
   *
   * @return the helper; it starts no thread.
   */
  public PageToucher pageToucher() {
    return new PageToucher(segments::appender, segments.space());
  }

  /**
   * Makes a helper that has what was appended written to the disk a piece at a time. Run it on a
   * thread that may be slow, until the journal is closed.
   *
   * @param pieceBytes of each piece; above 0, at most 1 GiB.
   * @return the helper; it starts no thread.
   */
  public WriteBehind writeBehind(long pieceBytes) {
    return new WriteBehind(segments::appender, pieceBytes);
  }

  /**
   * Forces what was appended and lets the directory go. Cursors stay usable until they are closed.
   */
  @Override
  public void close() {
    if (failures.isClosed()) {
      return;
    }
    try {
      if (!failures.isFailed()) {
        force();
        failures.shield("remove truncated segments", segments::removeSuperseded);
      }
    } finally {
      failures.close();
      CloseHelper.closeAll(segments, lock);
    }
  }

  /** Settings of a journal. */
  public static final class Context {
    /** Default of {@link #blockBytes(int)}: 64 MiB. */
    public static final int DEFAULT_BLOCK_BYTES = 64 << 20;

    /** Default of {@link #minFreeBytes(long)}: 256 MiB. */
    public static final long DEFAULT_MIN_FREE_BYTES = 256L << 20;

    private static final int LEAST_BLOCK_BYTES = 256 << 10;
    private static final int GREATEST_BLOCK_BYTES = 1 << 30;

    private Path directory;
    private String clusterName;
    private int nodeId = -1;
    private int blockBytes = DEFAULT_BLOCK_BYTES;
    private long minFreeBytes = DEFAULT_MIN_FREE_BYTES;
    private long segmentMaxRecords = SegmentQueues.MAX_RECORDS;
    private long segmentTargetBytes = Long.MAX_VALUE;
    private Path archiveDirectory;

    /**
     * Checks the settings.
     *
     * @return this.
     * @throws IllegalArgumentException naming the setting that is wrong.
     */
    public Context conclude() {
      require(directory != null, "directory is not set");
      require(clusterName != null && !clusterName.isBlank(), "clusterName is not set");
      require(nodeId >= 0, "nodeId is " + nodeId + ", but must be 0 or more");
      require(
          blockBytes >= LEAST_BLOCK_BYTES
              && blockBytes <= GREATEST_BLOCK_BYTES
              && Integer.bitCount(blockBytes) == 1,
          "blockBytes is " + blockBytes + ", but must be a power of two from 256 KiB to 1 GiB");
      require(minFreeBytes >= 0, "minFreeBytes is " + minFreeBytes + ", but must be 0 or more");
      require(
          segmentMaxRecords > 0 && segmentMaxRecords <= SegmentQueues.MAX_RECORDS,
          "segmentMaxRecords is "
              + segmentMaxRecords
              + ", but must be 1 to "
              + SegmentQueues.MAX_RECORDS);
      require(
          segmentTargetBytes > 0,
          "segmentTargetBytes is " + segmentTargetBytes + ", but must be 1 or more");
      return this;
    }

    private static void require(boolean condition, String message) {
      if (!condition) {
        throw new IllegalArgumentException("journal: " + message);
      }
    }

    /**
     * Directory of the journal; created if missing.
     *
     * @param value path.
     * @return this.
     */
    public Context directory(Path value) {
      directory = value;
      return this;
    }

    /**
     * Name of the cluster that the node belongs to.
     *
     * @param value not blank.
     * @return this.
     */
    public Context clusterName(String value) {
      clusterName = value;
      return this;
    }

    /**
     * Id of the node.
     *
     * @param value 0 or more.
     * @return this.
     */
    public Context nodeId(int value) {
      nodeId = value;
      return this;
    }

    /**
     * By how much a segment's file grows at a time. The file is sparse, so a large block costs no
     * disk, and growing it less often costs the appending thread less. A record may be a quarter of
     * it long.
     *
     * @param value in bytes, a power of two from 256 KiB to 1 GiB.
     * @return this.
     */
    public Context blockBytes(int value) {
      blockBytes = value;
      return this;
    }

    /**
     * Free space of the disk below which the journal refuses records. Writing to a mapped file on a
     * full disk ends the process, so some is kept free; it is looked at every 8 MiB of appends.
     *
     * @param value in bytes.
     * @return this.
     */
    public Context minFreeBytes(long value) {
      minFreeBytes = value;
      return this;
    }

    /**
     * After how many records a new segment begins. It holds appending up for a millisecond or two
     * where {@link ChronicleJournal#maintain} made the segment ahead, else for as long as the disk
     * takes to force.
     *
     * @param value 1 to 2^34; the default is the greatest.
     * @return this.
     */
    public Context segmentMaxRecords(long value) {
      segmentMaxRecords = value;
      return this;
    }

    /**
     * After about how many bytes of records a new segment begins. If {@link
     * ChronicleJournal#maintain} has not created that segment yet, the current one grows to at most
     * four times this size before appending waits for the disk.
     *
     * @param value 1 or more; by default only the number of records counts.
     * @return this.
     */
    public Context segmentTargetBytes(long value) {
      segmentTargetBytes = value;
      return this;
    }

    /**
     * Where segments go that are no longer needed. It becomes a journal directory of its own, which
     * tools read. If it belongs to another node, the subdirectory {@code <cluster>-node-<id>} is
     * used instead.
     *
     * @param value a directory, or null (the default): they are deleted.
     * @return this.
     */
    public Context archiveDirectory(Path value) {
      archiveDirectory = value;
      return this;
    }

    /**
     * Longest record that the journal takes.
     *
     * @return bytes.
     */
    public int maxRecordLength() {
      return SegmentQueues.maxRecordLength(blockBytes);
    }
  }
}
