package io.hotpair.journal.disk;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import net.openhft.chronicle.core.OS;

/**
 * Calls madvise(2), which Java does not expose. It has no effect except on 64-bit Linux.
 * Thread-safe.
 */
public final class MemoryAdvice {
  static {
    ChronicleStart.ensure();
  }

  /**
   * The page size, to which addresses must be aligned. It is 4 KiB on x86, and up to 64 KiB on ARM
   * and POWER.
   */
  public static final int PAGE_BYTES = OS.pageSize();

  private static final int NORMAL = 0;
  private static final int RANDOM = 1;
  private static final int NOT_NEEDED = 4;

  /** MADV_POPULATE_WRITE (Linux 5.14) pre-faults pages for writing, without modifying them. */
  private static final int POPULATE_WRITE = 23;

  private static final int INVALID_ARGUMENT = 22;
  private static final boolean IS_LINUX = Platform.isLinux() && Platform.is64Bit();

  static {
    if (IS_LINUX) {
      Native.register("c");
      JnaThread.release();
    }
  }

  private MemoryAdvice() {}

  private static native int madvise(long address, long length, int advice);

  /** Enables or disables read-ahead for page faults in a range. */
  public static void readAhead(long address, long length, boolean isWanted) {
    if (IS_LINUX) {
      madvise(address, length, isWanted ? NORMAL : RANDOM);
    }
  }

  /**
   * Drops pages of a mapped file from this process's resident memory. Their contents are preserved.
   */
  static void leave(long address, long length) {
    if (IS_LINUX) {
      madvise(address, length, NOT_NEEDED);
    }
  }

  /**
   * Pre-faults a range for writing. Returns false if the kernel does not support this, the range is
   * not mapped, or there is no space.
   */
  public static boolean populateForWriting(long address, long length) {
    return IS_LINUX && madvise(address, length, POPULATE_WRITE) == 0;
  }

  /**
   * Returns whether this thread's last call failed because the kernel does not support the advice.
   */
  public static boolean isUnknown() {
    return !IS_LINUX || Native.getLastError() == INVALID_ARGUMENT;
  }
}
