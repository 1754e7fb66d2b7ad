package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.engine.kernel.state.HostFailure;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;

/**
 * Manages a node's {@code snapshots} directory. The names of unfinished snapshots start with a dot.
 * Only one process may use the directory. Not thread-safe.
 */
public final class SnapshotStore {
  /** The name of the snapshot directory within the node's directory. */
  public static final String DIRECTORY_NAME = "snapshots";

  private static final String REJECTED_NAME = "rejected";
  private static final String ASIDE_PREFIX = ".tmp-";
  private static final Pattern NAME = Pattern.compile("s(\\d{1,18})-e(\\d{1,18})");

  /**
   * The free disk space that must remain after a snapshot is written. The value is well above the
   * journal's minimum free space, below which a node stops.
   */
  private static final long MIN_FREE_BYTES =
      ChronicleJournal.Context.DEFAULT_MIN_FREE_BYTES + (64 << 20);

  /** The number of bytes written between checks of the free space. */
  private static final long CHECK_BYTES = 1 << 20;

  final OpenProof openProof;

  /** The capacities of the node whose snapshots these are. */
  final Capacities capacities;

  private final Disk disk;
  private final Path directory;
  private volatile Newest newest;
  private volatile Baseline baseline = Baseline.NONE;
  private Runnable onNewest = () -> {};

  /**
   * A snapshot file, with the last record as parsed from its name. The content has not been read.
   */
  public record Entry(Path path, long sequence, long epoch) {
    /** Returns whether a history contains the snapshot's last record. */
    public boolean isIn(EpochTable history) {
      return sequence <= history.lastSequence() && history.epochOf(sequence) == epoch;
    }
  }

  /**
   * Cached information about the newest snapshot.
   *
   * @param sequence the sequence number of its last record, or 0 if there is no snapshot
   * @param length the file's length in bytes
   * @param bytesPerRecord see {@link Capacity#SNAPSHOT_BYTES_PER_RECORD}
   */
  public record Newest(long sequence, long length, Limit bytesPerRecord) {
    /**
     * Returns whether a snapshot of this length is cheaper than sending or replaying the given
     * number of records. A snapshot has costs too: restoring it takes time, and writing it wears
     * the disk.
     */
    boolean isWorth(long records) {
      boolean isCheaper = records * bytesPerRecord.value() >= length;
      if (!isCheaper) {
        bytesPerRecord.onReached();
      }
      return isCheaper;
    }
  }

  /** Creates a store for the given node directory. Does not access the disk. */
  public SnapshotStore(Path nodeDirectory) {
    this(LocalDisk.INSTANCE, nodeDirectory);
  }

  public SnapshotStore(Disk disk, Path nodeDirectory) {
    this(disk, nodeDirectory, Capacities.PRODUCTION);
  }

  public SnapshotStore(Disk disk, Path nodeDirectory, Capacities capacities) {
    this.capacities = capacities;
    this.disk = disk;
    directory = nodeDirectory.resolve(DIRECTORY_NAME);
    openProof = new OpenProof(disk, nodeDirectory);
    newest = newestOf(0, 0);
  }

  private Newest newestOf(long sequence, long length) {
    return new Newest(sequence, length, capacities.get(Capacity.SNAPSHOT_BYTES_PER_RECORD));
  }

  /** Returns the snapshot directory, which may not exist. */
  public Path directory() {
    return directory;
  }

  Disk disk() {
    return disk;
  }

  /** See {@link SnapshotFile#verify(Path, Pacer)}. */
  SnapshotFile verify(Path file, Pacer pacer) {
    return SnapshotFile.verify(disk, file, pacer);
  }

  /**
   * Lists the snapshots, newest first.
   *
   * @throws SnapshotException if the directory cannot be read
   */
  public List<Entry> list() {
    List<Entry> entries = new ArrayList<>();
    if (disk.exists(directory)) {
      try {
        for (Path file : files()) {
          Matcher name = NAME.matcher(file.getFileName().toString());
          if (name.matches()) {
            long sequence = Long.parseLong(name.group(1));
            entries.add(new Entry(file, sequence, Long.parseLong(name.group(2))));
          }
        }
      } catch (IOException | UncheckedIOException e) {
        throw new SnapshotException("cannot list " + directory + ": " + e, e);
      }
    }
    entries.sort(
        Comparator.comparingLong(Entry::sequence).thenComparingLong(Entry::epoch).reversed());
    return entries;
  }

  /** Lists the files in the directory. In a backup, only files named in the manifest count. */
  private List<Path> files() throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    return disk == LocalDisk.INSTANCE && BackupManifests.isBackup(parent)
        ? BackupSelection.of(parent).manifest().snapshots().stream()
            .map(snapshot -> parent.resolve(snapshot.name()))
            .toList()
        : disk.list(directory);
  }

  /**
   * Returns the newest snapshot, as cached when this store last added or deleted a file.
   * Thread-safe after {@link #prepare} has been called.
   */
  public Newest newest() {
    return newest;
  }

  /** Updates the baseline. {@code base} is the snapshot from which the node starts, or null. */
  public void onStart(SnapshotFile base) {
    baseline = BaselineFile.update(this, base != null && base.mayHideSkips() ? base : null);
  }

  /**
   * Makes the snapshot from which the node starts its baseline. That snapshot keeps the results of
   * an earlier build, so a peer that replays its records would diverge (S9).
   */
  public void onReplayAccepted(SnapshotFile base) {
    baseline = BaselineFile.update(this, base);
  }

  /** Returns the baseline, which changes only during a launch. Thread-safe. */
  Baseline baseline() {
    return baseline;
  }

  /** The sequencing thread calls this too, when it installs a snapshot. */
  private synchronized void look() {
    newest =
        list().stream()
            .findFirst()
            .map(entry -> newestOf(entry.sequence(), disk.length(entry.path())))
            .orElse(newestOf(0, 0));
  }

  /** Renames a complete, fsynced file to its final snapshot name. */
  void add(Path file, long sequence, long epoch) throws IOException {
    Path target = path(sequence, epoch);
    disk.rename(file, target);
    if (!disk.exists(target)) { // deleted during the directory's fsync
      throw new NoSuchFileException(target.toString());
    }
    onChanged(sequence);
  }

  /** Sets what runs under this store's lock when the newest snapshot is another. Thread-safe. */
  public synchronized void onNewest(Runnable listener) {
    onNewest = listener;
  }

  /** Ignores older files, because the newest may lack its name until it is written again. */
  private synchronized void onChanged(long sequence) {
    if (sequence >= newest.sequence()) {
      look();
      onNewest.run();
    }
  }

  synchronized void moveTo(Path otherDirectory, Entry entry) throws IOException {
    disk.rename(
        entry.path(), otherDirectory.resolve(path(entry.sequence(), entry.epoch()).getFileName()));
    onChanged(entry.sequence());
  }

  /**
   * Returns the newest intact snapshot from which the journal can be replayed. Returns null if
   * there is no such snapshot and none is needed, because the journal starts at the first record.
   *
   * @param onSkipped a callback that receives each unusable snapshot and the reason
   * @throws SnapshotException if a snapshot is required but missing, has a newer format, or belongs
   *     to another cluster, service or history
   */
  public SnapshotFile baseOf(
      long firstSequence,
      EpochTable epochs,
      String cluster,
      String service,
      BiConsumer<Path, String> onSkipped) {
    rejectSuspects(firstSequence, entry -> entry.isIn(epochs)); // a crash may have interrupted that
    for (Entry entry : list()) {
      if (entry.sequence() > epochs.lastSequence()) {
        onSkipped.accept(
            entry.path(), "it is ahead of the journal, which ends at " + epochs.lastSequence());
      } else if (!entry.isIn(epochs)) {
        onSkipped.accept(entry.path(), "it belongs to another history than the journal");
      } else if (entry.sequence() + 1 >= firstSequence) {
        SnapshotFile file = SnapshotFile.verifyOrSkip(disk, entry.path(), onSkipped);
        if (file != null) {
          file.requireOf(cluster, service);
          requireHistory(file, epochs);
          return file;
        }
      }
    }
    if (firstSequence > 1) {
      throw new CorruptSnapshotException(
          "the journal begins at record "
              + firstSequence
              + ", and "
              + directory
              + " has no intact snapshot of the records before it",
          null);
    }
    return null;
  }

  /**
   * Moves away the snapshots whose proof has failed, as far as the node can do without them (S6).
   */
  void rejectSuspects(long firstRecord, Predicate<Entry> isOfHistory) {
    List<Entry> all = list().stream().filter(isOfHistory).toList();
    List<Entry> suspects =
        all.stream()
            .filter(it -> openProof.isSuspect(it.sequence()) && isDispensable(it, all, firstRecord))
            .toList();
    Path rejected = directory.resolve(REJECTED_NAME);
    try {
      if (!suspects.isEmpty()) {
        disk.deleteTree(rejected);
        disk.createDirectories(rejected);
      }
      for (Entry suspect : suspects) {
        moveTo(rejected, suspect);
      }
    } catch (IOException e) {
      throw new SnapshotException("cannot move faulty snapshots to " + rejected + ": " + e, e);
    }
  }

  /** Returns whether the journal leads to a snapshot, from an older snapshot or from record 1. */
  boolean isDispensable(Entry snapshot, List<Entry> all, long firstRecord) {
    long needed = Math.max(firstRecord - 1, BaselineFile.read(this).sequence());
    return needed == 0
        || all.stream()
            .anyMatch(it -> it.sequence() >= needed && it.sequence() < snapshot.sequence());
  }

  private static void requireHistory(SnapshotFile file, EpochTable epochs) {
    SnapshotHeader header = file.header();
    if (!header.epochs().isSameAs(epochs.upTo(header.sequence()))) {
      throw new SnapshotException(
          "snapshot "
              + file.path()
              + " belongs to another history than the journal, so one of them was copied there."
              + " Start this node with an empty hotpair.dir while the other node serves");
    }
  }

  /** Creates the directory and deletes any half-written files left by a crash. */
  public void prepare() {
    try {
      disk.createDirectories(directory);
      openProof.load();
      for (Path file : disk.list(directory)) {
        if (file.getFileName().toString().startsWith(ASIDE_PREFIX)) {
          disk.delete(file);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new SnapshotException("cannot prepare " + directory + ": " + e, e);
    }
    look();
  }

  /**
   * Checks that the given number of bytes can be written without bringing the node close to its
   * free-space limit.
   *
   * @throws SnapshotException if there is too little space
   */
  void requireSpace(long bytes) {
    if (!hasSpace(bytes)) {
      throw new SnapshotException(
          "the snapshot would leave less than "
              + (MIN_FREE_BYTES >> 20)
              + " MiB free on the disk of "
              + directory
              + "; free some space");
    }
  }

  boolean hasSpace(long bytes) {
    // The snapshots may have a disk of their own.
    Path measured = disk.exists(directory) ? directory : directory.toAbsolutePath().getParent();
    return disk.freeBytes(measured) - bytes >= MIN_FREE_BYTES;
  }

  /**
   * Writes a snapshot atomically, fsyncs it, and returns its length. The state must not change
   * during the call.
   *
   * @throws SnapshotException if a write fails or the disk is nearly full
   */
  public long write(SnapshotHeader header, ReplicatedState state, Pacer pacer) {
    Path draft = writeDraft(header, state, pacer);
    long size = disk.length(draft);
    try {
      add(draft, header.sequence(), header.epoch());
    } catch (IOException | UncheckedIOException e) {
      deleteQuietly(draft);
      throw cannotWrite(header, e);
    }
    return size;
  }

  /** Like {@link #write}, but the file does not count as a snapshot, and a restart deletes it. */
  Path writeDraft(SnapshotHeader header, ReplicatedState state, Pacer pacer) {
    Path target = path(header.sequence(), header.epoch());
    Path aside = directory.resolve(ASIDE_PREFIX + target.getFileName());
    try {
      try (Disk.OpenFile file = disk.create(aside)) {
        FrameWriter writer =
            new FrameWriter(file, pacer, capacities.get(Capacity.SNAPSHOT_FSYNC_BYTES));
        HeaderCodec codec = new HeaderCodec();
        codec.writeHeader(header, writer);
        writeState(state, writer);
        codec.writeEnd(writer);
        writer.flush();
        file.force();
      }
      return aside;
    } catch (IOException | UncheckedIOException e) {
      deleteQuietly(aside);
      throw cannotWrite(header, e);
    } catch (Throwable e) {
      deleteQuietly(aside);
      throw e;
    }
  }

  private SnapshotException cannotWrite(SnapshotHeader header, Exception cause) {
    Path target = path(header.sequence(), header.epoch());
    return new SnapshotException("cannot write snapshot " + target + ": " + cause, cause);
  }

  private void writeState(ReplicatedState state, FrameWriter writer) {
    HostFailure failure = new HostFailure();
    try {
      state.writeSnapshot((buffer, offset, length) -> {
        failure.rethrow();
        try {
          frame(writer, buffer, offset, length);
        } catch (UncheckedIOException | SnapshotException | Error e) {
          failure.record(e);
          throw e;
        }
      });
    } finally {
      failure.rethrow();
    }
  }

  private void frame(FrameWriter writer, DirectBuffer buffer, int offset, int length) {
    if (writer.size() % CHECK_BYTES + FrameKind.BODY_OFFSET + length >= CHECK_BYTES) {
      requireSpace(length);
    }
    try {
      writer.frame(FrameKind.STATE, buffer, offset, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the path for the snapshot at the given record. The file may not exist. */
  Path path(long sequence, long epoch) {
    return directory.resolve("s" + sequence + "-e" + epoch);
  }

  public synchronized void delete(Entry entry) {
    try {
      disk.delete(entry.path());
    } catch (IOException e) {
      throw new SnapshotException("cannot delete snapshot " + entry.path() + ": " + e, e);
    }
    onChanged(entry.sequence());
  }

  void deleteQuietly(Path file) {
    try {
      disk.delete(file);
    } catch (IOException | OutOfMemoryError e) {
      // prepare() deletes it at the next start. The error must not replace the caller's own.
    }
  }
}
