package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files in a node's directory, apart from the journal and the output log. */
public final class SimFiles {
  /** The directory of every simulated node. Paths are only names here. */
  public static final Path ROOT = Path.of("/simulated");

  private final NavigableMap<Path, Entry> entries = new TreeMap<>();

  /** The deleted entries whose directory has not been fsynced since. */
  private final NavigableMap<Path, Entry> deleted = new TreeMap<>();

  /** A file, a further log, or a directory if it is neither. */
  record Entry(@Nullable SimFile file, @Nullable SimDisk log) {
    static final Entry DIRECTORY = new Entry(null, null);

    Entry copy() {
      return new Entry(
          file == null ? null : file.copy(), log == null ? null : log.copy(log.host()));
    }

    Entry remains(boolean isPowerLoss) {
      return new Entry(
          file == null ? null : file.remains(isPowerLoss),
          log == null ? null : log.remains(isPowerLoss));
    }
  }

  @Nullable Entry get(Path path) {
    return entries.get(path);
  }

  Entry getOrCreate(Path path, Supplier<Entry> created) {
    return entries.computeIfAbsent(path, any -> created.get());
  }

  /** Creates an empty file, as an operator's command does. */
  public void touch(Path file) {
    getOrCreate(file, () -> new Entry(new SimFile(), null));
  }

  /** Returns every file, log and directory. */
  public List<Path> all() {
    return List.copyOf(entries.keySet());
  }

  List<Path> list(Path directory) {
    return entries.keySet().stream().filter(path -> directory.equals(path.getParent())).toList();
  }

  /** Creates a directory, and fsyncs its parent. Does nothing if the directory exists. */
  void createDirectory(Path directory) {
    if (entries.putIfAbsent(directory, Entry.DIRECTORY) == null) {
      fsyncParentOf(directory);
    }
  }

  /** Renames a file or a log, and fsyncs its directory. */
  void rename(Path from, Path to) {
    entries.put(to, entries.remove(from));
    fsyncParentOf(from);
    fsyncParentOf(to);
  }

  /** Makes the deletions in a directory final. The content of a deleted directory goes with it. */
  private void fsyncParentOf(Path entry) {
    List<Path> gone =
        deleted.keySet().stream().filter(it -> it.getParent().equals(entry.getParent())).toList();
    deleted.keySet().removeIf(path -> gone.stream().anyMatch(path::startsWith));
  }

  void delete(Path path) {
    Entry entry = entries.remove(path);
    if (entry != null) {
      deleted.put(path, entry);
    }
  }

  void setAside(Path tree) {
    entries.keySet().removeIf(path -> path.startsWith(tree));
    deleted.keySet().removeIf(path -> path.startsWith(tree));
  }

  void restoreFrom(SimFiles other) {
    Map<Path, Entry> source = new TreeMap<>(other.entries);
    setAside(ROOT);
    source.forEach((path, entry) -> entries.put(path, entry.copy()));
  }

  /** See {@link SimDisk#remains}. */
  void addRemainsOf(SimFiles other, boolean isPowerLoss) {
    other.entries.forEach((path, entry) -> entries.put(path, entry.remains(isPowerLoss)));
  }

  void losePower(SimRandom random) {
    if (random.happens(0.5)) {
      deleted.forEach(entries::putIfAbsent);
    }
    deleted.clear();
    files().forEach(file -> file.losePower(random));
    entries.values().stream().map(Entry::log).filter(Objects::nonNull).forEach(SimDisk::losePower);
  }

  public void corrupt(Path file, SimRandom random) {
    entries.get(file).file().corrupt(random);
  }

  void undoCorruption() {
    files().forEach(SimFile::undoCorruption);
  }

  boolean isCorrupt() {
    return files().anyMatch(SimFile::isCorrupt);
  }

  private Stream<SimFile> files() {
    return entries.values().stream().map(Entry::file).filter(Objects::nonNull);
  }
}
