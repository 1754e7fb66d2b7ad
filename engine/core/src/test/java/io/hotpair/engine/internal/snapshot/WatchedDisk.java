package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.kernel.node.Spy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The local disk, with a free space of the test's choice. No file is renamed before its fsync. */
public final class WatchedDisk implements Disk {
  private static final Disk REAL = LocalDisk.INSTANCE;

  final List<Path> deleted = new ArrayList<>();

  /** The free space for snapshots, which have their own disk. */
  long freeBytes = Long.MAX_VALUE;

  private final List<Path> unsynced = new ArrayList<>();

  @Override
  public OpenFile openToRead(Path file) throws IOException {
    return REAL.openToRead(file);
  }

  @Override
  public OpenFile openToWrite(Path file) throws IOException {
    return Spy.on(
        OpenFile.class,
        REAL.openToWrite(file),
        (method, arguments) -> {
          if (method.equals("write")) {
            unsynced.add(file);
          } else if (method.equals("force")) {
            unsynced.removeIf(file::equals);
          }
        });
  }

  @Override
  public boolean exists(Path path) {
    return REAL.exists(path);
  }

  @Override
  public long length(Path file) {
    return REAL.length(file);
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return REAL.list(directory);
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    REAL.createDirectories(directory);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    assertFalse(unsynced.contains(from), from + " is renamed before its fsync");
    REAL.rename(from, to);
  }

  @Override
  public void delete(Path path) throws IOException {
    deleted.add(path);
    REAL.delete(path);
  }

  @Override
  public long freeBytes(Path directory) {
    return directory.endsWith(SnapshotStore.DIRECTORY_NAME) ? freeBytes : Long.MAX_VALUE;
  }
}
