package io.hotpair.journal.writer;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.FreeSpace;
import io.hotpair.journal.disk.NativeFile;
import io.hotpair.journal.disk.SystemError;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.segment.SegmentAppender;
import io.hotpair.journal.segment.SegmentFile;
import io.hotpair.journal.segment.SegmentHeader;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.SegmentTailer;
import io.hotpair.journal.segment.SegmentView;
import io.hotpair.journal.segment.WriteErrors;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Manages the segments of an open journal: the segment map and the active segment. Use it only on
 * the owner thread, unless a method states otherwise.
 */
public final class WritableSegments implements AutoCloseable {
  private static final int MAX_ATTEMPTS = 20;

  /** The header, the mark, and Chronicle's data and metadata. */
  private static final int FILES = 4;

  private final SegmentStore store;
  private final int blockBytes;
  private final FreeSpace space;
  private final String bootId = SegmentHeader.currentBootId();
  private final AtomicReference<SegmentMap> map;
  private final SegmentPruner pruner;
  private final SpareSlot spare;
  private final WriteErrors errors;
  private final HeldSegments held;
  private final AtomicReference<List<Unforced>> unforced = new AtomicReference<>(List.of());
  private final Queue<AutoCloseable> left = new ConcurrentLinkedQueue<>();

  /**
   * The disk space of the segments that no longer grow. A long history has thousands, and each
   * launch adds one that is mostly a hole.
   */
  private final Map<SegmentId, Long> settledBytes = new ConcurrentHashMap<>();

  private final ReentrantLock removal = new ReentrantLock();
  private final ReentrantLock rewriting = new ReentrantLock();
  private volatile boolean isRemovalDue;
  private volatile boolean isMaintained;
  private volatile boolean isClosed;
  private volatile Current current = new Current(null, null);
  private HeldSegment active;
  private volatile Exception preallocationFailure;

  /** The active segment, with null for both until it has begun. */
  private record Current(SegmentId segment, SegmentAppender appender) {}

  /** A former active segment. Its file stays open until it has been fsynced. */
  private record Unforced(SegmentId segment, SegmentFile file) {}

  public WritableSegments(
      SegmentStore store,
      SegmentMap found,
      int blockBytes,
      long minFreeBytes,
      Path archive,
      WriteErrors errors)
      throws IOException {
    this.store = store;
    map = new AtomicReference<>(found);
    pruner = new SegmentPruner(store, archive);
    this.blockBytes = blockBytes;
    space = FreeSpace.of(store.journalDirectory(), minFreeBytes);
    this.errors = errors;
    held = new HeldSegments(store);
    spare = new SpareSlot(store, space, errors);
  }

  /** Fsyncs the existing segments that are not known to be fsynced, when the journal is opened. */
  void forceFound(List<SegmentId> recent, long lastSequence) throws IOException {
    assert appender() == null : "the found records are fsynced before a segment follows them";
    for (SegmentId segment : recent) {
      long end = Math.min(map.get().end(segment), lastSequence);
      Path path = store.path(segment);
      if (segment.firstSequence() <= end && ForcedMark.read(path) < end) {
        DurableFiles.forceTree(path);
        raiseMark(path, end);
      }
    }
    store.forceNames();
  }

  /**
   * Creates a new active segment. Its first sequence number truncates any later records in older
   * segments.
   *
   * @param epochs the epochs of the records to keep.
   * @param lastSequence the last record to keep.
   */
  void begin(EpochTable epochs, long lastSequence) throws IOException {
    SegmentAppender former = appender();
    if (former != null) {
      force(lastSequence);
    }
    SegmentId next = create(epochs, lastSequence, false);
    map.updateAndGet(now -> now.with(next));
    CloseHelper.close(former);
    isRemovalDue = true;
    removeSuperseded();
  }

  /**
   * Rolls to the spare segment if it fits, and leaves fsyncing and closing the old segment to
   * {@link #maintain}. Otherwise falls back to {@link #begin}.
   */
  void roll(EpochTable epochs, long lastSequence) throws IOException {
    if (isNextReady(epochs, lastSequence)) {
      switchTo(nextId(epochs, lastSequence, false), epochs);
    } else {
      begin(epochs, lastSequence);
    }
  }

  /** Returns whether a roll after this record could complete without waiting for the disk. */
  boolean isNextReady(EpochTable epochs, long lastSequence) {
    return spare.fits(nextId(epochs, lastSequence, false), epochs) && unforced.get().isEmpty();
  }

  /**
   * Truncates the journal by starting a new segment after the given record. The truncation itself
   * is one rename, and any later fsync makes that rename durable first.
   *
   * <p>Fsyncing the old segment and removing superseded segments are deferred. Either can take
   * seconds, and the owner thread must not stall for that long.
   */
  void cut(EpochTable epochs, long lastSequence) throws IOException {
    if (!isMaintained) {
      // There is no maintenance thread, so finish the work that the previous truncation deferred.
      closeLeft();
      forceBefore();
    }
    removeSuperseded();
    continueAfter(epochs, lastSequence);
  }

  /** Starts a new segment at once. Any later record in the active segment is truncated. */
  void continueAfter(EpochTable epochs, long lastSequence) throws IOException {
    switchTo(nextId(epochs, lastSequence, false), epochs);
    isRemovalDue = true;
  }

  private SegmentId nextId(EpochTable epochs, long lastSequence, boolean isBase) {
    long ordinal = map.get().lastOrdinal() + 1;
    return new SegmentId(ordinal, epochs.lastEpoch(), lastSequence + 1, isBase);
  }

  private void switchTo(SegmentId next, EpochTable epochs) throws IOException {
    assert !next.isBase() : "a base segment is fsynced at once, because it supersedes all others";
    SegmentId before = map.get().last();
    SegmentAppender made = open(next, epochs, true);
    // Queue the old segment before updating the map. A thread that fsyncs the new segment then sees
    // what it must fsync first.
    SegmentAppender former = appender();
    unforced.updateAndGet(list -> append(list, new Unforced(before, former.file())));
    left.add(former::leave);
    current = new Current(next, made);
    map.updateAndGet(now -> now.with(next));
  }

  private static List<Unforced> append(List<Unforced> list, Unforced segment) {
    List<Unforced> longer = new ArrayList<>(list);
    longer.add(segment);
    return List.copyOf(longer);
  }

  /**
   * Closes and fsyncs old segments, removes superseded segments, and creates the spare segment. Any
   * thread may call this, but only one at a time.
   *
   * @param epochs the epochs of the records so far. Each epoch change produces a new object.
   * @param nextFirst the first record of the next segment.
   * @param isNear true if the next segment is needed soon. Otherwise any spare is kept, for use by
   *     a truncation.
   */
  void maintain(EpochTable epochs, long nextFirst, boolean isNear) throws IOException {
    isMaintained = true;
    closeLeft();
    forceBefore();
    removeSuperseded();
    space.require();
    if (epochs.size() == 0 || epochs.lastSequence() >= nextFirst) {
      return; // there is no record yet, or the journal has already rolled
    }
    EpochTable table = epochs.copy();
    table.restoreEnd(nextFirst - 1);
    SegmentId next = nextId(table, nextFirst - 1, false);
    try {
      spare.make(next, new SegmentHeader(blockBytes, bootId, table), isNear);
      preallocationFailure = null;
    } catch (IOException | RuntimeException e) {
      preallocationFailure = e; // no record is affected, and the next call tries again
    }
  }

  /** Creates a spare for {@link #continueAfter}, which rewrites its header. Thread-safe. */
  void prepareSpare() throws IOException {
    held.restoreDirectory();
    spare.make(map.get().last(), new SegmentHeader(blockBytes, bootId, new EpochTable()), false);
  }

  /** The disk does not show what a segment supersedes while that segment is deleted. */
  void onRewritten() {
    assert rewriting.isHeldByCurrentThread() : "no removal runs during a rewrite";
    isRemovalDue = true;
  }

  /** Returns why the spare segment could not be created, or null. Thread-safe. */
  Exception preallocationFailure() {
    return preallocationFailure;
  }

  /** Returns the segments and their sizes, oldest first. Thread-safe. */
  List<SegmentUsage> usage(long lastSequence) {
    SegmentMap now = map.get();
    List<Unforced> open = unforced.get();
    List<SegmentUsage> usage = new ArrayList<>();
    for (SegmentId segment : now.effective()) {
      boolean isSettled =
          !segment.equals(now.last())
              && open.stream().noneMatch(it -> it.segment().equals(segment));
      long bytes =
          isSettled
              ? settledBytes.computeIfAbsent(segment, id -> measure(id, NativeFile::allocatedBytes))
              : measure(segment, file -> file.toFile().length());
      long last = segment.equals(now.last()) ? lastSequence : now.end(segment);
      usage.add(new SegmentUsage(segment.firstSequence(), last, bytes));
    }
    settledBytes.keySet().retainAll(Set.copyOf(now.effective()));
    settledBytes.values().removeIf(bytes -> bytes == 0);
    return usage;
  }

  /** Returns 0 if a truncation or a cleaner has just removed the segment. */
  private long measure(SegmentId segment, ToLongFunction<Path> size) {
    File[] files = store.path(segment).toFile().listFiles();
    return files == null ? 0 : Arrays.stream(files).map(File::toPath).mapToLong(size).sum();
  }

  /** Closes old appenders, and the tailers that cursors have released. */
  private void closeLeft() {
    AutoCloseable next = left.poll();
    while (next != null) {
      CloseHelper.close(next);
      next = left.poll();
    }
  }

  /** Removes the segments that a truncation or a reset has superseded. */
  void removeSuperseded() throws IOException {
    if (!removal.tryLock()) {
      return; // another thread is removing segments
    }
    try {
      if (rewriting.tryLock()) {
        try {
          removeSupersededLocked();
        } finally {
          rewriting.unlock();
        }
      }
    } finally {
      removal.unlock();
    }
  }

  private void removeSupersededLocked() throws IOException {
    assert removal.isHeldByCurrentThread() : "one thread at a time removes segments";
    assert rewriting.isHeldByCurrentThread() : "no rewrite brings a removed segment back";
    held.release(map.get());
    if (isRemovalDue) {
      isRemovalDue = false;
      List<SegmentId> superseded = new ArrayList<>(store.list().superseded());
      // Leave the segments of a concurrent truncation for the next call. The map must change before
      // a cursor can find a segment missing.
      superseded.removeAll(map.get().effective());
      // The superseding segment must be durable before the old segments are removed.
      store.forceNames();
      store.remove(superseded);
    }
  }

  /** Fsyncs the old segments whose fsync was deferred by a roll or a truncation. */
  private void forceBefore() throws IOException {
    List<Unforced> before = unforced.get();
    if (before.isEmpty()) {
      return;
    }
    SegmentMap now = map.get();
    List<Unforced> done = new ArrayList<>();
    for (Unforced one : before) {
      // If the map does not show the segment's successor yet, leave the segment for the next call.
      if (!one.segment().equals(now.last())) {
        if (now.effective().contains(one.segment())) {
          one.file().force(now.end(one.segment()));
        }
        done.add(one);
      }
    }
    store.forceNames();
    unforced.updateAndGet(list -> list.stream().filter(one -> !done.contains(one)).toList());
    done.forEach(one -> one.file().close());
  }

  private static void raiseMark(Path segment, long sequence) throws IOException {
    try (ForcedMark mark = ForcedMark.open(segment)) {
      mark.raise(sequence);
    }
  }

  /**
   * Starts a base segment, which supersedes all earlier segments because a snapshot covers their
   * records.
   *
   * @param history the epochs of the records that the snapshot covers.
   */
  void beginBase(EpochTable history) throws IOException {
    unforced.getAndSet(List.of()).forEach(one -> one.file().close());
    SegmentAppender former = appender();
    SegmentId next = create(history, history.lastSequence(), true);
    map.set(new SegmentMap(List.of(next)));
    former.close();
    isRemovalDue = true;
    removeSuperseded();
  }

  private SegmentId create(EpochTable epochs, long lastSequence, boolean isBase)
      throws IOException {
    SegmentId next = nextId(epochs, lastSequence, isBase);
    current = new Current(next, open(next, epochs, false));
    return next;
  }

  /** Makes a new segment. A cleaner that deletes it half-way must not stop the journal. */
  private SegmentAppender open(SegmentId next, EpochTable epochs, boolean mayUseSpare)
      throws IOException {
    SegmentHeader header = new SegmentHeader(blockBytes, bootId, epochs);
    for (int attempt = 1; ; attempt++) {
      SegmentAppender made = null;
      try {
        if (attempt > 1) {
          held.restoreDirectory();
          store.discard(next);
        }
        made = mayUseSpare ? spare.activate(next, header) : null;
        if (made == null) {
          store.create(next, header);
          made = SegmentAppender.open(store.path(next), blockBytes, space, errors);
        }
        active = held.hold(next); // before the segment gets a record
        if (active.fileCount() < FILES) {
          throw new NoSuchFileException(store.path(next).toString());
        }
        return made;
      } catch (IOException | RuntimeException e) {
        CloseHelper.quietClose(made);
        if (attempt == MAX_ATTEMPTS || !mayBeDeletion(e)) {
          throw e;
        }
      }
    }
  }

  /** Chronicle reports a file that vanishes in many ways, for example as a read-only queue. */
  static boolean mayBeDeletion(Throwable failure) {
    return failure != null
        && (failure instanceof NoSuchFileException
            || failure instanceof FileNotFoundException
            || failure instanceof RuntimeException
            || SystemError.NO_SUCH_FILE.isIn(String.valueOf(failure.getMessage()))
            || mayBeDeletion(failure.getCause()));
  }

  /** Returns the segments' open files. Thread-safe. */
  HeldSegments held() {
    return held;
  }

  /** Fsyncs up to a record, or up to the end if a truncation has removed it. Thread-safe. */
  void forceUpTo(long wanted, LongSupplier lastSequence) throws IOException {
    while (true) {
      SegmentMap now = map.get();
      long sequence = Math.min(wanted, lastSequence.getAsLong());
      // An unchanged map proves that the record is in the last segment and was not replaced by a
      // truncation. A mark beyond the segment's records would make a later loss look like
      // corruption.
      if (map.get() == now && tryForce(now, sequence)) {
        return;
      }
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("interrupted while the journal was changing segments");
      }
      Thread.yield(); // the owner thread is changing segments, and may need this core
    }
  }

  /**
   * Fsyncs up to a record. Returns false if the segments changed meanwhile, in which case the
   * caller must retry.
   */
  private boolean tryForce(SegmentMap now, long sequence) throws IOException {
    SegmentId last = now.last();
    forceBefore();
    if (last.firstSequence() > sequence) {
      return true;
    }
    Current seen = current;
    // The owner thread may be in the middle of a roll.
    if (seen.segment().equals(last) && seen.appender().forceUnlessDone(sequence)) {
      return true;
    }
    if (isClosed) {
      throw new IOException("it is closed");
    }
    return false;
  }

  /**
   * Removes the segments that contain no record after the given record. Do not call this on the
   * owner thread.
   */
  void prune(long upToSequence) throws IOException {
    removal.lock();
    try {
      pruner.resume();
      SegmentMap before = map.get();
      List<SegmentId> gone = before.segmentsUpTo(upToSequence);
      if (!gone.isEmpty()) {
        assert !gone.contains(before.last()) : "the active segment is never pruned";
        forceBefore(); // an archived segment must be complete on disk
        rewriting.lock();
        try {
          // Remove superseded segments first. Pruning the segment that supersedes them would revive
          // them.
          removeSupersededLocked();
          // Update the map first, so that a cursor that finds a segment missing also sees a changed
          // map.
          map.updateAndGet(now -> now.without(gone));
          gone.forEach(segment -> pruner.add(segment, held.take(segment)));
        } finally {
          rewriting.unlock();
        }
        pruner.resume();
      }
    } finally {
      removal.unlock();
    }
  }

  /**
   * Appends an entry. Returns false if the active segment is sealed: the caller must then {@link
   * #continueAfter} its last record, and append the entry again.
   */
  boolean append(DirectBuffer buffer, int offset, int length) {
    if (active.isSealed()) {
      return false;
    }
    appender().append(buffer, offset, length);
    // Chronicle ends an append with a compare-and-set, which orders the entry before this read. So
    // either this read sees the seal, or the copy that follows the seal has the entry.
    return !active.isSealed();
  }

  void force(long lastSequence) throws IOException {
    forceBefore();
    appender().file().force(lastSequence);
  }

  /**
   * Returns the lock that keeps the map's segments from being removed. Neither the owner thread nor
   * a copy to the archive delays it.
   */
  Lock rewritingLock() {
    return rewriting;
  }

  /** Returns the current segment map. Thread-safe. */
  SegmentMap map() {
    return map.get();
  }

  /** Returns the free-space guard of the journal's disk. Thread-safe. */
  FreeSpace space() {
    return space;
  }

  /** Returns the appender of the active segment. Thread-safe. */
  SegmentAppender appender() {
    return current.appender();
  }

  /** Returns a view for cursors that ends at the supplied sequence number. */
  SegmentView view(LongSupplier lastSequence) {
    return new SegmentView() {
      @Override
      public long lastSequence() {
        return lastSequence.getAsLong();
      }

      @Override
      public SegmentMap segments() {
        return map.get();
      }

      @Override
      public Path path(SegmentId segment) {
        return store.path(segment);
      }

      @Override
      public boolean isGone(SegmentId segment) {
        return false; // only this journal removes segments, after updating the map
      }

      @Override
      public SegmentTailer open(SegmentId segment) throws IOException {
        return held.open(segment);
      }

      @Override
      public void release(SegmentTailer tailer) {
        if (isMaintained) {
          left.add(tailer);
        } else {
          tailer.close();
        }
      }
    };
  }

  @Override
  public void close() {
    isMaintained = false;
    isClosed = true;
    closeLeft();
    unforced.getAndSet(List.of()).forEach(one -> one.file().close());
    CloseHelper.closeAll(spare, appender(), held, pruner);
  }
}
