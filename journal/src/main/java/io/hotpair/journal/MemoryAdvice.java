package io.hotpair.journal;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import net.openhft.chronicle.core.OS;

/** madvise(2), which Java has no words for. 64-bit Linux; elsewhere it refuses. Any thread. */
final class MemoryAdvice {
  /** Addresses must be multiples of this: 4 KiB on x86, up to 64 KiB on ARM and POWER. */
  static final int PAGE_BYTES = OS.pageSize();

  private static final int NORMAL = 0;
  private static final int RANDOM = 1;
  private static final int NOT_NEEDED = 4;

  /** Linux 5.14: page tables are made ready for writing, without writing. */
  private static final int POPULATE_WRITE = 23;

  private static final int INVALID_ARGUMENT = 22;
  private static final boolean IS_LINUX = Platform.isLinux() && Platform.is64Bit();

  static {
    if (IS_LINUX) {
      Native.register("c");
    }
  }

  private MemoryAdvice() {}

  private static native int madvise(long address, long length, int advice);

  /** Whether a page fault there brings as many pages as a disk likes to read at once, or one. */
  static void readAhead(long address, long length, boolean isWanted) {
    if (IS_LINUX) {
      madvise(address, length, isWanted ? NORMAL : RANDOM);
    }
  }

  /** Takes pages of a mapped file out of this process's memory; what is in them stays. */
  static void leave(long address, long length) {
    if (IS_LINUX) {
      madvise(address, length, NOT_NEEDED);
    }
  }

  /** False if the system does not do it, or not there, or has no room. */
  static boolean populateForWriting(long address, long length) {
    return IS_LINUX && madvise(address, length, POPULATE_WRITE) == 0;
  }

  /** Whether the last refusal that this thread met was of the advice itself. */
  static boolean isUnknown() {
    return !IS_LINUX || Native.getLastError() == INVALID_ARGUMENT;
  }
}
