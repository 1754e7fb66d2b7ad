package io.hotpair.journal;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The segments as the owner has them: the map of all, and the one that is appended to. Owner thread
 * only, but for what says otherwise.
 */
final class WritableSegments implements AutoCloseable {
  private final SegmentStore store;
  private final int blockBytes;
  private final FreeSpace space;
  private final String bootId = SegmentHeader.currentBootId();
  private final AtomicReference<SegmentMap> map;
  private final SegmentPruner pruner;
  private final SpareSlot spare;
  private final WriteErrors errors;
  private final AtomicReference<List<Unforced>> unforced = new AtomicReference<>(List.of());
  private final Queue<AutoCloseable> left = new ConcurrentLinkedQueue<>();
  private final ReentrantLock removal = new ReentrantLock();
  private volatile boolean isRemovalDue;
  private volatile boolean isMaintained;
  private volatile boolean isClosed;
  private volatile SegmentAppender appender;
  private volatile Exception preallocationFailure;

  /**
   * A segment that the owner has gone on from, and its file, which stays open until it is forced.
   */
  private record Unforced(SegmentId segment, SegmentFile file) {}

  WritableSegments(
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
    spare = new SpareSlot(store, space, errors);
  }

  /** Forces what was found when the journal was opened and is not known to be forced. */
  void forceFound(long lastSequence) throws IOException {
    for (SegmentId segment : map.get().effective()) {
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
   * Goes on in a new segment, which by its first sequence cuts every record behind the last one.
   *
   * @param epochs table of the records to keep.
   * @param lastSequence last record to keep.
   */
  void begin(EpochTable epochs, long lastSequence) throws IOException {
    SegmentAppender former = appender;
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
   * Goes on in the segment that was made ahead, if it fits, and leaves the forcing and closing to
   * {@link #maintain}; else as {@link #begin}.
   */
  void roll(EpochTable epochs, long lastSequence) throws IOException {
    if (isNextReady(epochs, lastSequence)) {
      goOn(nextId(epochs, lastSequence, false), epochs);
    } else {
      begin(epochs, lastSequence);
    }
  }

  /** Whether a roll after this record would not have to wait for the disk. */
  boolean isNextReady(EpochTable epochs, long lastSequence) {
    return spare.fits(nextId(epochs, lastSequence, false), epochs) && unforced.get().isEmpty();
  }

  /**
   * Goes on in a new segment, which by its first sequence cuts every record behind the last one.
   * What was appended before is forced later, as after a roll, and what is superseded is removed
   * later: either can take the disk seconds, and the owner must not be silent for so long. The cut
   * itself is one renaming; whatever is forced after it forces it first.
   */
  void cut(EpochTable epochs, long lastSequence) throws IOException {
    if (!isMaintained) {
      // By the last cut, as nobody else does it.
      closeLeft();
      forceBefore();
    }
    removeSuperseded();
    goOn(nextId(epochs, lastSequence, false), epochs);
    isRemovalDue = true;
  }

  private SegmentId nextId(EpochTable epochs, long lastSequence, boolean isBase) {
    long ordinal = map.get().lastOrdinal() + 1;
    return new SegmentId(ordinal, epochs.lastEpoch(), lastSequence + 1, isBase);
  }

  private void goOn(SegmentId next, EpochTable epochs) throws IOException {
    SegmentId before = map.get().last();
    SegmentHeader header = new SegmentHeader(blockBytes, bootId, epochs);
    SegmentAppender made = spare.reveal(next, header);
    if (made == null) {
      store.create(next, header);
      made = SegmentAppender.open(store.path(next), blockBytes, space, errors);
    }
    // Before the map, so that whoever forces the new segment sees what must be forced first.
    SegmentAppender former = appender;
    unforced.updateAndGet(list -> append(list, new Unforced(before, former.file())));
    left.add(former::leave);
    appender = made;
    map.updateAndGet(now -> now.with(next));
  }

  private static List<Unforced> append(List<Unforced> list, Unforced segment) {
    List<Unforced> longer = new ArrayList<>(list);
    longer.add(segment);
    return List.copyOf(longer);
  }

  /**
   * Does what would hold the owner up: closes and forces what is behind it, removes what is
   * superseded, makes the next segment. Any thread, one at a time.
   *
   * @param epochs of the records so far; another object after every change of epoch.
   * @param nextFirst first record of the next segment.
   * @param isNear whether that one is wanted soon; otherwise any spare will do, for a cut.
   */
  void maintain(EpochTable epochs, long nextFirst, boolean isNear) throws IOException {
    isMaintained = true;
    closeLeft();
    forceBefore();
    removeSuperseded();
    space.require();
    if (epochs.size() == 0 || epochs.lastSequence() >= nextFirst) {
      return; // there is no record yet, or the owner has gone on to another segment meanwhile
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

  /** Why the spare segment could not be created, or null. Any thread. */
  Exception preallocationFailure() {
    return preallocationFailure;
  }

  /** The segments and their sizes, oldest first. Any thread. */
  List<SegmentUsage> usage(long lastSequence) {
    SegmentMap now = map.get();
    List<SegmentUsage> usage = new ArrayList<>();
    for (SegmentId segment : now.effective()) {
      // Null, and lengths of 0, if a truncation has just removed the segment.
      File[] files = store.path(segment).toFile().listFiles();
      long bytes = files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
      long last = segment.equals(now.last()) ? lastSequence : now.end(segment);
      usage.add(new SegmentUsage(segment.firstSequence(), last, bytes));
    }
    return usage;
  }

  /** Closes what the owner has gone on from, and what cursors have done with. */
  private void closeLeft() {
    AutoCloseable next = left.poll();
    while (next != null) {
      CloseHelper.close(next);
      next = left.poll();
    }
  }

  /** Removes segments that a cut or a reset left without records. */
  void removeSuperseded() throws IOException {
    if (!isRemovalDue || !removal.tryLock()) {
      return; // nothing is to be done, or somebody is at it
    }
    try {
      removeSupersededLocked();
    } finally {
      removal.unlock();
    }
  }

  private void removeSupersededLocked() throws IOException {
    if (isRemovalDue) {
      isRemovalDue = false;
      List<SegmentId> superseded = new ArrayList<>(store.list().superseded());
      // Those that a cut leaves just now wait for the next time: a cursor which misses a segment
      // must find the map changed.
      superseded.removeAll(map.get().effective());
      // What supersedes them must be on the disk before they go.
      store.forceNames();
      store.remove(superseded);
    }
  }

  /** Forces the segments before the last, if a roll or a cut left that undone. */
  private void forceBefore() throws IOException {
    List<Unforced> before = unforced.get();
    if (before.isEmpty()) {
      return;
    }
    SegmentMap now = map.get();
    List<Unforced> done = new ArrayList<>();
    for (Unforced one : before) {
      // The map may not show yet what comes behind it; then the next call does it.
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
   * Goes on in a new segment, which makes all before it void: their records are in a snapshot.
   *
   * @param history table of the records in the snapshot.
   */
  void beginAnew(EpochTable history) throws IOException {
    unforced.getAndSet(List.of()).forEach(one -> one.file().close());
    SegmentAppender former = appender;
    SegmentId next = create(history, history.lastSequence(), true);
    map.set(new SegmentMap(List.of(next)));
    former.close();
    isRemovalDue = true;
    removeSuperseded();
  }

  private SegmentId create(EpochTable epochs, long lastSequence, boolean isBase)
      throws IOException {
    SegmentId next = nextId(epochs, lastSequence, isBase);
    store.create(next, new SegmentHeader(blockBytes, bootId, epochs));
    appender = SegmentAppender.open(store.path(next), blockBytes, space, errors);
    return next;
  }

  /** Forces up to a record. Any thread, and the owner may go on. */
  void forceUpTo(long sequence) throws IOException {
    while (!tryForce(map.get(), sequence)) {
      Thread.onSpinWait();
    }
  }

  /** Forces all that is appended by now, and says up to which record. Any thread. */
  long forceAppended(LongSupplier lastSequence) throws IOException {
    while (true) {
      SegmentMap now = map.get();
      long sequence = lastSequence.getAsLong();
      // While the map is the same the record is in the last segment, and never one that a cut will
      // have replaced: a mark above what a segment holds would make its later loss look like
      // damage.
      if (map.get() == now && tryForce(now, sequence)) {
        return sequence;
      }
      Thread.onSpinWait();
    }
  }

  /** Forces, unless the segments have changed meanwhile: false, and it is to be tried again. */
  private boolean tryForce(SegmentMap now, long sequence) throws IOException {
    SegmentId last = now.last();
    forceBefore();
    if (last.firstSequence() > sequence) {
      return true;
    }
    SegmentAppender current = appender;
    // The owner may just be going on from one to the next.
    boolean isSame = current.dataPath().startsWith(store.path(last));
    if (isSame && current.file().force(sequence)) {
      return true;
    }
    if (isClosed) {
      throw new IOException("it is closed");
    }
    return false;
  }

  /** Lets segments go that hold nothing behind a record. Any thread but the owner's. */
  void prune(long upToSequence) throws IOException {
    removal.lock();
    try {
      pruner.resume();
      List<SegmentId> gone = map.get().wholeUpTo(upToSequence);
      if (!gone.isEmpty()) {
        forceBefore(); // an archived segment must be complete on disk
        // A segment that goes may be all that keeps an older one void: that goes before it.
        removeSupersededLocked();
        // Before the files go, so that a cursor which misses a segment finds the map changed.
        map.updateAndGet(now -> now.without(gone));
        pruner.dispose(gone);
      }
    } finally {
      removal.unlock();
    }
  }

  void append(DirectBuffer buffer, int offset, int length) {
    appender.append(buffer, offset, length);
  }

  void force(long lastSequence) throws IOException {
    forceBefore();
    appender.file().force(lastSequence);
  }

  /** Which segment holds which record. Any thread. */
  SegmentMap map() {
    return map.get();
  }

  /** The free space of the disk. Any thread. */
  FreeSpace space() {
    return space;
  }

  /** The segment that is appended to. Any thread. */
  SegmentAppender appender() {
    return appender;
  }

  /** What cursors see, up to the last sequence that the supplier knows. */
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
        return false; // only the owner removes segments, and it changes the map first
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
    CloseHelper.closeAll(spare, appender);
  }
}
