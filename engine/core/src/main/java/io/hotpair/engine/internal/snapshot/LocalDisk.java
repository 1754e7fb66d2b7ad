package io.hotpair.engine.internal.snapshot;

import io.hotpair.journal.disk.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The file system of this host. */
public enum LocalDisk implements Disk {
  INSTANCE;

  @Override
  public OpenFile openToRead(Path file) throws IOException {
    return new LocalFile(FileChannel.open(file, StandardOpenOption.READ));
  }

  @Override
  public OpenFile openToWrite(Path file) throws IOException {
    return new LocalFile(
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
  }

  @Override
  public boolean exists(Path path) {
    return Files.exists(path);
  }

  @Override
  public long length(Path file) {
    return file.toFile().length();
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return Files.isDirectory(directory) ? DurableFiles.list(directory) : List.of();
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    DurableFiles.createDirectories(directory);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    DurableFiles.rename(from, to);
  }

  @Override
  public void delete(Path path) throws IOException {
    Files.deleteIfExists(path);
  }

  @Override
  public long freeBytes(Path directory) {
    File file = directory.toFile();
    long free = file.getUsableSpace(); // 0 is also the result of a failed query
    return free == 0 && file.getTotalSpace() == 0 ? Long.MAX_VALUE : free;
  }

  private record LocalFile(FileChannel channel) implements OpenFile {
    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return channel.read(target, position);
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
      long at = position;
      while (bytes.hasRemaining()) {
        at += channel.write(bytes, at);
      }
    }

    @Override
    public void force() throws IOException {
      channel.force(true);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
