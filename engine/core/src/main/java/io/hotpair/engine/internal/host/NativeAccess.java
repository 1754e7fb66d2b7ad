package io.hotpair.engine.internal.host;

import com.sun.jna.Native;

/**
 * Loads JNA's native library early, so that a failure is reported clearly. JNA unpacks the library
 * into a directory and maps it from there, which fails on a file system that is mounted noexec.
 */
public final class NativeAccess {
  private NativeAccess() {}

  /**
   * Loads the library if it is not loaded yet.
   *
   * @throws UnavailableException if the library cannot be loaded
   */
  public static void require() {
    NodeLibraries.readClassPath();
    try {
      Native.getLastError();
    } catch (LinkageError e) {
      throw new UnavailableException(e);
    }
  }

  /**
   * Thrown when the native library cannot be loaded. The message names the cause and the remedy.
   */
  public static final class UnavailableException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private UnavailableException(LinkageError cause) {
      super(
          "JNA cannot load its native library ("
              + cause.getMessage()
              + "), which Hotpair needs for system calls. The usual cause is a temporary directory"
              + " that is read-only or mounted noexec. Start Java with -Djna.tmpdir=DIR, where DIR"
              + " is writable and allows execution",
          cause);
    }
  }
}
