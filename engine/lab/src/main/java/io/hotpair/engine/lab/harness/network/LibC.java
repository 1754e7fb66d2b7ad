package io.hotpair.engine.lab.harness.network;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import io.hotpair.engine.process.CommandException;

/** Bindings for the system calls that have no Java API. Supports only 64-bit Linux. */
final class LibC {
  static final int READ_WRITE = 2;
  static final int NON_BLOCKING = 0x800;
  static final int CLOSE_ON_EXEC = 0x80000;
  static final short POLL_IN = 1;
  static final int NEW_NET = 0x40000000;

  static {
    Native.register("c");
  }

  private LibC() {}

  static native int open(String path, int flags);

  static native int close(int descriptor);

  static native int ioctl(int descriptor, long request, Pointer argument);

  static native long read(int descriptor, Pointer into, long length);

  static native long write(int descriptor, Pointer from, long length);

  static native int ppoll(Pointer polled, long count, Pointer timeout, Pointer signals);

  static native int setns(int descriptor, int kind);

  /** Opens a file and returns its descriptor. Throws on failure. */
  static int opened(String path, int flags) {
    int descriptor = open(path, flags);
    if (descriptor < 0) {
      throw new CommandException("cannot open " + path + " (error " + Native.getLastError() + ")");
    }
    return descriptor;
  }
}
