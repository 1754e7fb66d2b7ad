package io.hotpair.journal.disk;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A native file descriptor that supports fdatasync(2), posix_fadvise(2) and open file description
 * locks. Java exposes only the first, and closes a channel if the fsyncing thread is interrupted.
 *
 * <p>This class requires 64-bit Linux and is not thread-safe.
 */
public final class NativeFile implements AutoCloseable {
  private static final boolean IS_SUPPORTED = Platform.isLinux() && Platform.is64Bit();
  private static final int READ_WRITE = 2;
  private static final int CLOSE_ON_EXEC = 0x80000;

  private static final int DONT_NEED = 4;
  private static final int MS_SYNC = 4;
  private static final long FIOQSIZE = 0x5460;

  // The length of a struct statvfs in longs, and the indexes of f_files and f_favail.
  private static final int STATVFS_FIELDS = 16;
  private static final int INODES = 5;
  private static final int AVAILABLE_INODES = 7;

  // F_OFD_SETLK, F_WRLCK, F_UNLCK and the length of a struct flock.
  private static final int SET_LOCK = 37;
  private static final short LOCKED = 1;
  private static final short UNLOCKED = 2;
  private static final int LOCK_LENGTH = 32;

  static {
    if (IS_SUPPORTED) {
      Native.register("c");
      JnaThread.release();
    }
  }

  private final int descriptor;

  private NativeFile(int descriptor) {
    this.descriptor = descriptor;
  }

  // Only the result shows a failure. JNA's LastErrorException is thrown whenever errno is set,
  // which
  // a profiler's signal handler can do during a successful call.
  private static native int open(byte[] path, int flags);

  private static native int fdatasync(int file);

  private static native int msync(long address, long length, int flags);

  private static native int posix_fadvise(int file, long offset, long bytes, int advice);

  private static native int fcntl(int file, int command, byte[] lock);

  private static native int ioctl(int file, long request, long[] result);

  private static native int close(int file);

  private static native int statvfs(byte[] path, long[] result);

  private static native String strerror(int error);

  /** Returns the C library's text for an errno, in the process's language. */
  static String textOf(int error) {
    return strerror(error);
  }

  private static String describe(int error) {
    return "[" + error + "] " + strerror(error);
  }

  /** Returns whether this platform supports the native calls. */
  public static boolean isSupported() {
    return IS_SUPPORTED;
  }

  /** Returns how many more files a file system can have, or -1 if that is unlimited or unknown. */
  static long freeInodes(Path path) {
    long[] fields = new long[STATVFS_FIELDS];
    boolean isKnown = IS_SUPPORTED && statvfs(nameOf(path), fields) == 0 && fields[INODES] > 0;
    return isKnown ? fields[AVAILABLE_INODES] : -1;
  }

  /**
   * Returns the disk space of a sparse file that has been fsynced, or its length if that is less or
   * the space is unknown. A missing file has 0.
   */
  public static long allocatedBytes(Path path) {
    long length = path.toFile().length();
    int descriptor = IS_SUPPORTED ? open(nameOf(path), CLOSE_ON_EXEC) : -1;
    if (descriptor < 0) {
      return length;
    }
    long[] bytes = new long[1];
    boolean isKnown = ioctl(descriptor, FIOQSIZE, bytes) == 0 && bytes[0] > 0;
    close(descriptor);
    return isKnown ? Math.min(length, bytes[0]) : length;
  }

  /** Opens an existing file. */
  public static NativeFile open(Path path) throws IOException {
    int descriptor = open(nameOf(path), READ_WRITE | CLOSE_ON_EXEC);
    if (descriptor < 0) {
      int error = Native.getLastError();
      throw new IOException("cannot open " + path + ": " + describe(error));
    }
    return new NativeFile(descriptor);
  }

  /** Returns a path as a C string. The path's URI preserves its exact bytes in any locale. */
  private static byte[] nameOf(Path path) {
    String escaped = path.toUri().getRawPath().replace("+", "%2B");
    String name = URLDecoder.decode(escaped, StandardCharsets.ISO_8859_1);
    return (name + '\0').getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Fsyncs the file's data.
   *
   * @throws IOException if any write to the file has failed since it was opened. Each failure is
   *     reported only once.
   */
  public void force() throws IOException {
    requireWritten(fdatasync(descriptor));
  }

  /**
   * Like {@link #force}, for a part of a mapped file. It begins at a page, and must stay mapped.
   */
  public static void forceMapped(long address, long length) throws IOException {
    requireWritten(msync(address, length, MS_SYNC));
  }

  private static void requireWritten(int result) throws IOException {
    if (result != 0) {
      int error = Native.getLastError();
      throw new IOException("the disk reported a write error: " + describe(error));
    }
  }

  /**
   * Evicts a range from the page cache. Mapped pages, dirty pages and partial pages at either end
   * are not evicted.
   */
  public void forget(long offset, long bytes) {
    posix_fadvise(descriptor, offset, bytes, DONT_NEED);
  }

  /**
   * Locks or unlocks one byte for this descriptor, if that is possible. Unlike a POSIX lock, this
   * lock stays when the process closes another descriptor of the file.
   */
  void setLocked(long offset, boolean isLocked) {
    ByteBuffer lock = ByteBuffer.allocate(LOCK_LENGTH).order(ByteOrder.nativeOrder());
    lock.putShort(0, isLocked ? LOCKED : UNLOCKED)
        .putLong(Long.BYTES, offset)
        .putLong(2 * Long.BYTES, 1);
    fcntl(descriptor, SET_LOCK, lock.array());
  }

  @Override
  public void close() {
    close(descriptor);
  }
}
