package io.hotpair.journal;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;

/**
 * A file that is given to the disk as a whole by fdatasync(2), in parts by sync_file_range(2), and
 * out of memory by posix_fadvise(2). Java has no words for the latter two, and closes a file whose
 * forcing thread is interrupted. A part is written and nothing else: where forcing has the file
 * system commit its journal and the disk empty its cache, this costs a fraction, and promises no
 * durability. 64-bit Linux. One thread at a time.
 */
final class WrittenFile implements AutoCloseable {
  private static final boolean IS_SUPPORTED = Platform.isLinux() && Platform.is64Bit();
  private static final int READ_WRITE = 2;
  private static final int CLOSE_ON_EXEC = 0x80000;

  /** Waits for what is being written, writes, and waits again. */
  private static final int WRITE_AND_WAIT = 1 | 2 | 4;

  private static final int DONT_NEED = 4;

  /** EPERM, EINVAL, ESPIPE, ENOSYS: sandboxes and some file systems. None is said of a disk. */
  private static final Set<Integer> NOT_DONE_HERE = Set.of(1, 22, 29, 38);

  static {
    if (IS_SUPPORTED) {
      Native.register("c");
    }
  }

  private final int descriptor;

  private WrittenFile(int descriptor) {
    this.descriptor = descriptor;
  }

  private static native int open(byte[] path, int flags) throws LastErrorException;

  private static native int fdatasync(int file) throws LastErrorException;

  private static native int sync_file_range(int file, long offset, long bytes, int flags)
      throws LastErrorException;

  private static native int posix_fadvise(int file, long offset, long bytes, int advice);

  private static native int close(int file);

  /** Whether the system can do this. */
  static boolean isSupported() {
    return IS_SUPPORTED;
  }

  /** Opens a file that is there. */
  static WrittenFile open(Path path) throws IOException {
    try {
      return new WrittenFile(open(nameOf(path), READ_WRITE | CLOSE_ON_EXEC));
    } catch (LastErrorException e) {
      throw new IOException("cannot open " + path + " for background writeback", e);
    }
  }

  /** As the system has it, whatever the locale: a path's URI has its very bytes. */
  private static byte[] nameOf(Path path) {
    String escaped = path.toUri().getRawPath().replace("+", "%2B");
    String name = URLDecoder.decode(escaped, StandardCharsets.ISO_8859_1);
    return (name + '\0').getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns once the disk has all that was in the file.
   *
   * @throws IOException if the disk refuses, or has refused a part of the file since this was
   *     opened; it is said once.
   */
  void force() throws IOException {
    try {
      fdatasync(descriptor);
    } catch (LastErrorException e) {
      throw new IOException("the disk reported a write error: " + e.getMessage(), e);
    }
  }

  /**
   * Returns once the disk has what was in that part, as far as the file reaches.
   *
   * @return false if the system does not do such a thing here.
   * @throws IOException as {@link #force}.
   */
  boolean write(long offset, long bytes) throws IOException {
    try {
      sync_file_range(descriptor, offset, bytes, WRITE_AND_WAIT);
      return true;
    } catch (LastErrorException e) {
      if (NOT_DONE_HERE.contains(e.getErrorCode())) {
        return false;
      }
      throw new IOException(
          "cannot write " + bytes + " bytes from " + offset + " on: " + e.getMessage(), e);
    }
  }

  /**
   * The system need not keep a part in memory that the disk has. Pages that are mapped or that the
   * disk does not have yet stay; so do parts of pages at both ends.
   */
  void forget(long offset, long bytes) {
    posix_fadvise(descriptor, offset, bytes, DONT_NEED);
  }

  @Override
  public void close() {
    close(descriptor);
  }
}
