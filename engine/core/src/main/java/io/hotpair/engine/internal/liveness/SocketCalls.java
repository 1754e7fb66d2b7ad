package io.hotpair.engine.internal.liveness;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import io.hotpair.journal.disk.JnaThread;

/**
 * The system calls used by {@link LivenessConnection}, for 64-bit Linux only. Java's sockets cannot
 * be used, because they are in the file descriptor table that all threads share.
 */
final class SocketCalls {
  static final int STREAM = 1;
  static final int CLOSE_ON_EXEC = 0x80000;
  static final int NO_SIGNAL = 0x4000;

  /** {@code MSG_WAITALL}: blocks until all requested bytes have arrived. */
  static final int WAIT_ALL = 0x100;

  static final int SOCKET_LEVEL = 1;
  static final int KEEP_ALIVE = 9;
  static final int RECEIVE_TIMEOUT = 20;
  static final int SEND_TIMEOUT = 21;
  static final int TCP_LEVEL = 6;
  static final int TCP_KEEP_IDLE = 4;
  static final int TCP_KEEP_INTERVAL = 5;
  static final int TCP_KEEP_COUNT = 6;
  static final int TCP_USER_TIMEOUT = 18;

  private static final boolean IS_SUPPORTED = Platform.isLinux() && Platform.is64Bit();

  /**
   * The system call number of close_range(2), added in Linux 5.9. It is the same on every
   * architecture.
   */
  private static final long CLOSE_RANGE = 436;

  private static final long UNSHARE = 2;
  private static final long FIRST_AFTER_STANDARD_STREAMS = 3;
  private static final long LAST = 0xFFFF_FFFFL;

  static {
    if (IS_SUPPORTED) {
      Native.register("c");
      JnaThread.release();
    }
  }

  private SocketCalls() {}

  private static native long syscall(long number, long first, long last, long flags);

  static native int socket(int family, int type, int protocol);

  static native int setsockopt(int socket, int level, int name, Pointer value, int length);

  static native int connect(int socket, Pointer address, int length);

  static native long send(int socket, Pointer from, long length, int flags);

  static native long recv(int socket, Pointer into, long length, int flags);

  /** Returns whether this platform has these calls. The system may still reject some of them. */
  static boolean areSupported() {
    return IS_SUPPORTED;
  }

  /**
   * Gives the calling thread a private file descriptor table that contains only the standard
   * streams. After this call, the thread cannot load any more classes.
   *
   * @return false if the system rejects the call, in which case nothing has changed
   */
  static boolean takeOwnTable() {
    return syscall(CLOSE_RANGE, FIRST_AFTER_STANDARD_STREAMS, LAST, UNSHARE) == 0;
  }
}
