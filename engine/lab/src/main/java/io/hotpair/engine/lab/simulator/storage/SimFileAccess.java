package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * One process's access to {@link SimFiles}. It can crash at every change, and every call can fail.
 */
public final class SimFileAccess implements Disk {
  private final SimFiles files;
  private final CrashPoints points;
  private final BooleanSupplier isFailing;
  private final LongSupplier freeBytes;
  private final Listener listener;

  /** Observes what a process does with its files. */
  public interface Listener {
    Listener NONE = new Listener() {};

    default void onOpened(Path file) {}

    default void onRenamed(Path from, Path to) {}

    default void onDeleted(Path path) {}
  }

  public SimFileAccess(
      SimFiles files,
      CrashPoints points,
      BooleanSupplier isFailing,
      LongSupplier freeBytes,
      Listener listener) {
    this.listener = listener;
    this.freeBytes = freeBytes;
    this.files = files;
    this.points = points;
    this.isFailing = isFailing;
  }

  private void beforeRead() throws IOException {
    if (isFailing.getAsBoolean()) {
      throw new IOException("simulated I/O error");
    }
  }

  private void beforeChange() throws IOException {
    points.pass();
    beforeRead();
  }

  private SimFiles.Entry existing(Path path) throws IOException {
    if (!exists(path)) {
      throw new NoSuchFileException(path.toString());
    }
    return files.get(path);
  }

  @Override
  public OpenFile openToRead(Path file) throws IOException {
    OpenFile opened = new Opened(existing(file).file());
    listener.onOpened(file);
    return opened;
  }

  @Override
  public OpenFile openToWrite(Path file) throws IOException {
    beforeChange();
    files.touch(file);
    return openToRead(file);
  }

  @Override
  public boolean exists(Path path) {
    return files.get(path) != null;
  }

  @Override
  public long length(Path file) {
    SimFiles.Entry entry = files.get(file);
    return entry == null || entry.file() == null ? 0 : entry.file().length();
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    beforeRead();
    return files.list(directory);
  }

  @Override
  public void createDirectories(Path directory) {
    points.pass();
    files.createDirectory(directory);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    beforeChange();
    existing(from);
    files.rename(from, to);
    listener.onRenamed(from, to);
    points.awaitFsync(); // of the directory
    beforeRead();
  }

  @Override
  public void delete(Path path) throws IOException {
    beforeChange();
    if (exists(path)) {
      files.delete(path);
      listener.onDeleted(path);
    }
  }

  @Override
  public long freeBytes(Path directory) {
    return freeBytes.getAsLong();
  }

  private final class Opened implements OpenFile {
    private final SimFile file;
    private boolean isClosed;

    Opened(SimFile file) {
      this.file = file;
    }

    private SimFile file() throws IOException {
      if (isClosed) {
        throw new ClosedChannelException();
      }
      return file;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      beforeRead();
      return file().read(target, Math.toIntExact(position));
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
      beforeChange();
      file().write(bytes, Math.toIntExact(position));
    }

    @Override
    public void force() throws IOException {
      beforeChange();
      int covered = file().length();
      points.awaitFsync();
      file.forceUpTo(covered);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
