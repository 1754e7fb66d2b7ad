package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.journal.BackupManifests;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.DurableFiles;
import io.hotpair.journal.EpochTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;

/**
 * The directory {@code snapshots} of a node: whole snapshots under their names, unfinished ones
 * under names that begin with a dot. One process; one thread at a time.
 */
public final class SnapshotStore {
  /** Name of the directory, in the node's. */
  public static final String DIRECTORY_NAME = "snapshots";

  private static final String ASIDE_PREFIX = ".tmp-";
  private static final Pattern NAME = Pattern.compile("s(\\d{1,18})-e(\\d{1,18})");

  /** A node stops at the journal's minimum of free space, so a snapshot stays well above that. */
  private static final long MIN_FREE_BYTES =
      ChronicleJournal.Context.DEFAULT_MIN_FREE_BYTES + (64 << 20);

  /** How much is written between two checks of the free space. */
  private static final long CHECK_BYTES = 1 << 20;

  private final Path directory;
  private final LongSupplier freeBytes;
  private volatile Newest newest = Newest.NONE;

  /** A snapshot by its name, which says its last record; nothing of its content is known. */
  public record Entry(Path path, long sequence, long epoch) {}

  /**
   * What is known of the newest snapshot without a look at the disk.
   *
   * @param sequence of the last record that is in it; 0 if there is none.
   * @param length of the file in bytes.
   */
  public record Newest(long sequence, long length) {
    private static final Newest NONE = new Newest(0, 0);

    /** Less than half of what a record takes in the journal. */
    private static final int BYTES_PER_RECORD = 64;

    /**
     * Whether a snapshot of this length costs less than records do that need not be sent or
     * replayed then: restoring a state takes its time as well, and writing it wears the disk.
     */
    boolean isWorth(long records) {
      return records * BYTES_PER_RECORD >= length;
    }
  }

  /** Ties it to the directory that holds a node's journal; touches nothing. */
  public SnapshotStore(Path nodeDirectory) {
    this(nodeDirectory, () -> nodeDirectory.toFile().getUsableSpace());
  }

  SnapshotStore(Path nodeDirectory, LongSupplier freeBytes) {
    directory = nodeDirectory.resolve(DIRECTORY_NAME);
    this.freeBytes = freeBytes;
  }

  /** The directory of the snapshots; it need not exist. */
  public Path directory() {
    return directory;
  }

  /**
   * The snapshots that are there.
   *
   * @throws SnapshotException if the directory cannot be read.
   */
  public List<Entry> list() {
    List<Entry> entries = new ArrayList<>();
    if (Files.isDirectory(directory)) {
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

  /** A file in a backup counts only if the manifest lists it. */
  private List<Path> files() throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    return BackupManifests.isBackup(parent)
        ? BackupManifests.newest(parent).snapshots().stream()
            .map(snapshot -> parent.resolve(snapshot.name()))
            .toList()
        : DurableFiles.list(directory);
  }

  /**
   * The newest snapshot, as known after the last change. Any thread, once the directory was {@link
   * #prepare prepared}.
   */
  public Newest newest() {
    return newest;
  }

  private void look() {
    newest =
        list().stream()
            .findFirst()
            .map(entry -> new Newest(entry.sequence(), entry.path().toFile().length()))
            .orElse(Newest.NONE);
  }

  /** Gives a whole, forced file the name of a snapshot. */
  void add(Path file, long sequence, long epoch) throws IOException {
    DurableFiles.rename(file, path(sequence, epoch));
    look();
  }

  /**
   * The newest whole snapshot from which a journal goes on; null if there is none, and none is
   * needed. {@code onSkipped} is told of each that cannot be used, and why.
   *
   * @throws SnapshotException if one is needed and there is none, or if one is of a newer format,
   *     or of another pair, service or history.
   */
  public SnapshotFile baseOf(
      long firstSequence,
      EpochTable epochs,
      String cluster,
      String service,
      BiConsumer<Path, String> onSkipped) {
    for (Entry entry : list()) {
      if (entry.sequence() > epochs.lastSequence()) {
        onSkipped.accept(
            entry.path(), "it is ahead of the journal, which ends at " + epochs.lastSequence());
      } else if (entry.sequence() + 1 >= firstSequence) {
        SnapshotFile file = SnapshotFile.ifWhole(entry.path(), onSkipped);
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

  /** Makes the directory, and deletes what a crash left half written. */
  public void prepare() {
    try {
      DurableFiles.createDirectories(directory);
      for (Path file : DurableFiles.list(directory)) {
        if (file.getFileName().toString().startsWith(ASIDE_PREFIX)) {
          Files.delete(file);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new SnapshotException("cannot prepare " + directory + ": " + e, e);
    }
    look();
  }

  /**
   * Checks that so many bytes can be written without bringing the node close to stopping.
   *
   * @throws SnapshotException if they cannot.
   */
  void requireSpace(long bytes) {
    long free = freeBytes.getAsLong();
    // 0 also means that the space is unknown. If the disk is really full, the write fails.
    if (free > 0 && free - bytes < MIN_FREE_BYTES) {
      throw new SnapshotException(
          "the snapshot would leave less than "
              + (MIN_FREE_BYTES >> 20)
              + " MiB free on the disk of "
              + directory
              + "; free some space");
    }
  }

  /**
   * Writes a state, which must not change meanwhile; returns the file's length. The snapshot is
   * there, whole and forced, or not at all.
   *
   * @throws SnapshotException if the disk refuses, or is nearly full.
   */
  public long write(SnapshotHeader header, ReplicatedState state, Pacer pacer) {
    Path target = path(header.sequence(), header.epoch());
    Path aside = directory.resolve(ASIDE_PREFIX + target.getFileName());
    try {
      long size;
      try (FileChannel file = DurableFiles.create(aside)) {
        FrameWriter writer = new FrameWriter(file, pacer);
        HeaderCodec codec = new HeaderCodec();
        codec.writeHeader(header, writer);
        state.writeSnapshot((buffer, offset, length) -> frame(writer, buffer, offset, length));
        codec.writeEnd(writer);
        writer.flush();
        size = writer.size();
        file.force(true);
      }
      add(aside, header.sequence(), header.epoch());
      return size;
    } catch (IOException | UncheckedIOException e) {
      deleteQuietly(aside);
      throw new SnapshotException("cannot write snapshot " + target + ": " + e, e);
    } catch (Throwable e) {
      deleteQuietly(aside);
      throw e;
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

  /** Where the snapshot of a sequence is, or would be. */
  Path path(long sequence, long epoch) {
    return directory.resolve("s" + sequence + "-e" + epoch);
  }

  public void delete(Entry entry) {
    try {
      Files.deleteIfExists(entry.path());
    } catch (IOException e) {
      throw new SnapshotException("cannot delete snapshot " + entry.path() + ": " + e, e);
    }
    look();
  }

  private static void deleteQuietly(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // prepare() deletes it at the next start
    }
  }
}
